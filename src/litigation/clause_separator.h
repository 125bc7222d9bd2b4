/* Joins a further clause to a note that a person has typed. Pure. */
#pragma once
#include "base/bytes.h"

/* Returns "；", or "" if the note is empty or already ends with a stop. */
const char *clause_separator_after(struct bytes note);
