/* The routine rows of one preview. The preview's answer only counts them, and the page asks for
 * those that a person wants to see. */
#pragma once
#include "app/litigation/import/routine_row.h"

/* It does not change once its preview is made. */
struct routine_list {
    _Atomic unsigned   holders;
    struct hash        digest; /* of the reading (reading_digest.h) */
    struct memory_pool pool;
    struct {
        struct routine_row **all; /* by rising index */
        size_t               n;
    } rows;
};
enum gz_err          routine_list_new(struct hash digest, struct routine_list **out);
struct routine_list *routine_list_hold(struct routine_list *list);
void                 routine_list_release(struct routine_list **list); /* Use with DEFER. */
enum gz_err          routine_list_add(struct routine_list *list, struct routine_row *row);

/* Sets *out to the item's row if that is still current, and else to NULL. `list` may be NULL. */
enum gz_err routine_list_find_current(const struct routine_list   *list,
                                      const struct import_reading *r, size_t index,
                                      struct routine_row **out);

enum { ROUTINE_PAGE_ROWS = 50 };
struct routine_query {
    const char *text;   /* a part of the contract number or the borrower, or "" */
    const char *remark; /* a whole stop or notice, or "" */
    size_t      skip;
};
/* Answers with RoutineRows: the number of matching rows, and one page of them. */
enum gz_err routine_list_search(const struct routine_list *list, struct routine_query query,
                                json_t **answer);
/* Returns a new array in which the rows stand in their places among the other items. */
json_t     *routine_list_unfold(const struct routine_list *list, const json_t *others);
