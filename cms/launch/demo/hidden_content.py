"""A workbook for trying the check for hidden content. No page links to it, so it is not public."""

from io import BytesIO

from django.core.files.base import ContentFile
from wagtail.documents.models import Document


def load() -> None:
    from openpyxl import Workbook  # noqa: PLC0415 (slow to import)

    workbook = Workbook()
    workbook.worksheets[0].append(["Pupils who had travel training (invented)", 1])
    pupils = workbook.create_sheet("Pupils")
    pupils.append(["An invented pupil", "Year 9"])
    pupils.sheet_state = "hidden"
    file = BytesIO()
    workbook.save(file)
    content = ContentFile(file.getvalue(), name="travel-training-figures.xlsx")
    Document.objects.create(title="Sample workbook with a hidden sheet", file=content)
