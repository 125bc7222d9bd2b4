"""Reads the facts whose routes have changed since the last release, for the compatibility check of
README.md. A function here replaces the check's own of the same name. Keep the facts' names and the
wording of their values."""
