"""The screen that creates the usual boards."""

from django.urls import reverse_lazy

from cms.appointments.views import InvitingView
from cms.launch.onboarding import permissions
from cms.launch.onboarding.boards.actions import create_boards
from cms.launch.onboarding.boards.forms import BoardsForm
from cms.models import User


class BoardsView(InvitingView):
    template_name = "wagtailadmin/onboarding/boards.html"
    page_title = "Set up boards and approval route"
    form_class = BoardsForm
    success_message = "The boards and the approval route have been created."
    success_url = reverse_lazy("onboarding:launch")

    def get_blocking_errors(self) -> list[str]:
        return permissions.validate_board_set_up(self.by)

    def save(self, form: BoardsForm) -> list[User]:
        return create_boards(boards=form.get_boards(), valid_from=form.cleaned_data["valid_from"], user=self.by)
