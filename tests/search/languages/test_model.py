"""The smaller language model gives the library's own results."""

from py3langid.langid import MODEL_FILE, LanguageIdentifier

from search.languages.detection import load_model
from search.lib import data_files
from search.lib.language_codes import ENGLISH, OTHER_LANGUAGES


def test_every_language_is_ranked_as_by_the_full_model():
    full = LanguageIdentifier.from_model_file(MODEL_FILE, norm_probs=True)
    full.set_languages([ENGLISH, *OTHER_LANGUAGES])
    texts = [row["words"] for row in data_files.rows("common_words_by_language.csv")]

    assert len(texts) > 10
    assert [load_model().rank(text) for text in texts] == [full.rank(text) for text in texts]
