"""For unsaved.test.js: the court of desk_course.py, whose case system gives case numbers."""
from desk_course import prepare

__all__ = ["prepare"]
