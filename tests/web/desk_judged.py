"""For judged.test.js: the plain loan of sentences.test.js."""
from desk_sentences import prepare  # noqa: F401
