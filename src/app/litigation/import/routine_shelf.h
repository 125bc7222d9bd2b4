/* The routine rows of recent previews, in memory. A later reading with the same digest takes them
 * over: the submitter's next preview, the reviewer's, and the writing. Without them, as after a
 * restart, every item is simply checked again. Thread-safe. */
#pragma once
#include "app/litigation/import/routine_list.h"

struct routine_shelf;
enum gz_err routine_shelf_new(struct routine_shelf **out);
void        routine_shelf_free(struct routine_shelf **shelf);

/* Replaces the list with the same digest. The oldest lists give way if the shelf is full. */
enum gz_err          routine_shelf_put(struct routine_shelf *shelf, struct routine_list *list);
/* Returns a held list, or NULL. */
struct routine_list *routine_shelf_hold(struct routine_shelf *shelf, struct hash digest);
void                 routine_shelf_drop(struct routine_shelf *shelf, struct hash digest);
/* A digest names its day, so the lists of earlier days are of no use. */
void                 routine_shelf_drop_old(struct routine_shelf *shelf);
