"""For typed_days.test.js: a plain loan, and a case system that gives its suit a number."""
from desk_course import prepare

__all__ = ["prepare"]
