#include "app/litigation/lists/officer_caseload.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/lists/todo_assignee.h"

static enum gz_err add_suit_to_officer_caseloads(void *suits, const struct cached_suit *kept)
{
    if (kept->metadata.state == SUIT_DRAFTING) return GZ_OK;
    struct assigned_suit s = {.id = kept->metadata.id,
                              .matter_id = kept->metadata.matter_id,
                              .loan_id = kept->loan_id,
                              .officer = kept->metadata.officer_id,
                              .lent_by = *kept->lent_by,
                              .stage = kept->stage};
    memcpy(s.reference, kept->reference, sizeof s.reference);
    return buf_add(suits, (struct bytes){(const uint8_t *)&s, sizeof s});
}

static int compare_ids(int64_t a, int64_t b)
{
    return (a > b) - (a < b);
}

static int compare_suits_by_loan_and_age(const void *a, const void *b)
{
    const struct assigned_suit *x = a, *y = b;
    return x->loan_id != y->loan_id ? compare_ids(x->loan_id, y->loan_id)
                                    : compare_ids(y->id, x->id);
}

static int compare_by_officer_open_first(const void *a, const void *b)
{
    const struct assigned_suit *x = a, *y = b;
    if (x->officer != y->officer) return compare_ids(x->officer, y->officer);
    return x->is_open != y->is_open ? y->is_open - x->is_open : compare_ids(x->id, y->id);
}

static bool suit_stage_counts_as_open(enum suit_stage stage, bool is_sued_again)
{
    if (stage == STAGE_WITHDRAWN || stage == STAGE_REJECTED || stage == STAGE_LOST)
        return !is_sued_again;
    return stage != STAGE_PAID && stage != STAGE_DROPPED && stage != STAGE_SOLD;
}

enum gz_err officer_caseloads_read(struct suit_list_cache          *suit_cache,
                                   struct deadline_cache           *deadlines,
                                   const struct permission_request *who, struct date today,
                                   struct officer_caseloads *out)
{
    TRY(suit_list_cache_update_suit_stages(suit_cache, deadlines, today));
    TRY(suit_list_cache_for_each_suit(suit_cache, who, &(struct list_cache_cursor){0},
                                      add_suit_to_officer_caseloads, &out->suits));
    struct assigned_suit *all = (void *)out->suits.p;
    const size_t          n = out->suits.n / sizeof *all;
    int64_t               sued_loan = 0;
    if (n == 0) return GZ_OK;
    qsort(all, n, sizeof *all, compare_suits_by_loan_and_age);
    for (size_t i = 0; i < n; i++) {
        all[i].is_open = suit_stage_counts_as_open(all[i].stage, all[i].loan_id == sued_loan);
        if (all[i].stage != STAGE_DROPPED) sued_loan = all[i].loan_id;
    }
    qsort(all, n, sizeof *all, compare_by_officer_open_first);
    return GZ_OK;
}

void officer_caseloads_fini(struct officer_caseloads *l)
{
    buf_fini(&l->suits);
}

struct assigned_suits assigned_suits_from_buffer(const struct buf *array)
{
    return (struct assigned_suits){(const void *)array->p, array->n / sizeof(struct assigned_suit)};
}

struct assigned_suits officer_caseloads_open_suits_of(const struct officer_caseloads *l,
                                                      int64_t                         officer)
{
    const struct assigned_suits suits = assigned_suits_from_buffer(&l->suits);
    size_t                      at = 0, end = suits.n;
    while (at < end) {
        const size_t middle = at + (end - at) / 2;
        if (suits.all[middle].officer < officer) at = middle + 1;
        else end = middle;
    }
    while (end < suits.n && suits.all[end].officer == officer && suits.all[end].is_open) end++;
    return (struct assigned_suits){end == at ? NULL : &suits.all[at], end - at};
}

bool account_may_handle_suit(const struct assigned_suit *s, const struct account *a,
                             struct bytes bank_name)
{
    return account_may_take_todo("hand_in", &s->lent_by, a, bank_name);
}

enum gz_err list_suits_account_cannot_handle(struct assigned_suits suits, const struct account *a,
                                             struct bytes bank_name, struct buf *out)
{
    for (size_t i = 0; i < suits.n; i++)
        if (!account_may_handle_suit(&suits.all[i], a, bank_name))
            TRY(buf_add(out, (struct bytes){(const uint8_t *)&suits.all[i], sizeof *suits.all}));
    return GZ_OK;
}
