/* Reads the notes of a complaint's calculation from a suit's JSON, and writes them in the same
 * shape for the cache. */
#pragma once
#include <jansson.h>

#include "litigation/judged/sued_notes.h"

/* Reads the members "claim" and "notes". Returns no notes if the suit lacks its calculation. */
struct sued_notes sued_notes_decode(const json_t *suit, struct memory_pool *pool);
/* Returns a new object, or NULL if out of memory. */
json_t           *sued_notes_encode(struct sued_notes notes);
