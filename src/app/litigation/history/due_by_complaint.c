#include "app/litigation/history/due_by_complaint.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/suit_progress.h"
#include "app/pleaded_declaration.h"

/* --- finding the day of service --------------------------------------------------------------- */

static int32_t first_day_of(const struct loan_history *h, enum loan_event_kind kind,
                            const char *suit, const char *party)
{
    int32_t first = LOAN_NEVER;
    POOL_EACH(e, h->events)
        if (e->kind == kind && bytes_equal_c_string(e->suit, suit) &&
            bytes_equal_c_string(e->party, party) && loan_event_days_since_1970(e) < first)
            first = loan_event_days_since_1970(e);
    return first == LOAN_NEVER ? 0 : first;
}

struct date due_by_complaint_service_day(const struct loan_history *h, const char *suit)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct declaration_addressees       list = {0};
    const char                         *borrower = loan_history_borrower_key(h);
    POOL_EACH(party, h->parties) {
        const bool is_borrower = borrower != NULL && strcmp(party->key, borrower) == 0;
        const struct declaration_addressee one = {
            .is_party = suit_has_current_defendant(h, suit, party->key),
            .is_debtor = is_borrower || (!party->is_guarantor && !party->is_owner),
            .served_day = first_day_of(h, EVENT_SERVED, suit, party->key),
            .joined_day = first_day_of(h, EVENT_JOINED, suit, party->key)};
        const bool was_sued = one.is_party || one.served_day != 0 ||
                              first_day_of(h, EVENT_DROPPED, suit, party->key) != 0;
        if (was_sued) POOL_APPEND(&pool, list, &one);
    }
    const struct loan_event *end = suit_event_ending_without_judgment(h, suit);
    const struct date        day = pleaded_declaration_service_day(list);
    const bool               had_ended =
        end != NULL && loan_event_days_since_1970(end) < days_since_1970_or_zero(day);
    return pool.has_failed || had_ended ? (struct date){0} : day;
}

/* --- adding the effects to the history -------------------------------------------------------- */

static void add_served_complaint(struct loan_history *h, struct bytes note, struct date served_on)
{
    struct served_complaint served = {.day = days_since_1970_or_zero(served_on)};
    (void)snprintf(served.note, sizeof served.note, "%.*s", (int)note.n, (const char *)note.p);
    POOL_APPEND(&h->pool, h->served_complaints, &served);
}

/* The complaint may have been served at any time since its filing. The bank's own periods therefore
 * run from the filing, although its debt does not. */
static void start_periods_at_filing(struct loan_history *h, struct bytes note, struct date filed_on)
{
    const struct note_asset_or_party_key key = note_asset_or_party_key_from_name(note);
    loan_event_list_add(&h->events,
                        (struct loan_event){EVENT_CALLED, filed_on, .note = bytes_str(key.text)});
}

void due_by_complaint_follow_suits(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        if (suit->declaration.notes.n == 0) continue;
        const struct date filed_on =
            loan_event_date(suit_last_event_of_kinds(h, suit->reference, ON(FILED)));
        const struct date served_on = due_by_complaint_service_day(h, suit->reference);
        suit->declaration.awaits_service =
            filed_on.year != 0 && served_on.year == 0 &&
            suit_event_ending_without_judgment(h, suit->reference) == NULL;
        POOL_EACH(note, suit->declaration.notes) {
            if (served_on.year != 0) add_served_complaint(h, *note, served_on);
            if (suit->declaration.awaits_service) start_periods_at_filing(h, *note, filed_on);
        }
    }
}

/* --- telling other calculations --------------------------------------------------------------- */

enum gz_err due_by_complaint_apply(const struct loan_history *h, struct loan_facts *f)
{
    if (h == NULL || h->served_complaints.n == 0) return GZ_OK;
    const size_t             size = h->served_complaints.n * sizeof *h->served_complaints.all;
    struct served_complaint *copy = malloc(size);
    if (copy == NULL) return GZ_MEMORY;
    free(f->served_complaints.all);
    f->served_complaints = (struct served_complaints){memcpy(copy, h->served_complaints.all, size),
                                                      h->served_complaints.n};
    return GZ_OK;
}

struct declaration_search {
    const struct litigation_context *l;
    struct loaded_suit              *opened;
    bool                             is_found;
};

/* Searches the suit's text, because parsing it would slow down every loan that has a suit. */
static enum gz_err search_suit_for_declaration(void *ctx, const struct suit *s)
{
    struct declaration_search                 *x = ctx;
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(x->l->bank, x->l->db, s);
    const struct bytes                         member = BYTES_LIT("\"due_by_complaint\"");
    struct bytes                               text;
    const bool is_opened = loaded_suit_is_same_version(x->opened, s);
    TRY(loaded_suit_get_json_text(is_opened ? x->opened : &loaded, &text));
    x->is_found |= text.n > 0 && memmem(text.p, text.n, member.p, member.n) != NULL;
    return GZ_OK;
}

enum gz_err due_by_complaint_load(const struct litigation_context *l, struct loaded_suit *opened,
                                  struct date today, struct loan_facts *f)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    struct declaration_search                     x = {.l = l, .opened = opened};
    TRY(suit_list_of_loan(l->db, f->matter_id, search_suit_for_declaration, &x));
    if (!x.is_found) return GZ_OK;
    TRY(loan_history_read(l, f->matter_id, today, &h));
    return due_by_complaint_apply(h, f);
}
