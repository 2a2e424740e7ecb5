"""Register the screens that correct an approved text."""

from django.urls import path

from governance.approvals.text_corrections import admin
from governance.ui import site

site.admin_urls.add(
    path("editions/<int:pk>/correct/", admin.CorrectView.as_view(), name="edition-correct"),
    path("editions/<int:pk>/discard-edits/", admin.discard_edits, name="edition-discard-edits"),
    path("corrections/<int:pk>/", admin.CheckView.as_view(), name="correction"),
    path("corrections/<int:pk>/withdraw/", admin.withdraw, name="correction-withdraw"),
)
