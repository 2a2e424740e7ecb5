import pytest

from search.models import CouncilArea


@pytest.fixture(autouse=True)
def area(directory):
    CouncilArea.objects.all().delete()
    CouncilArea.objects.create(codes=["E08000026"])
