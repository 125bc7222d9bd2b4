#include "app/litigation/board/entered_end.h"

#include "app/evidence/enter_record.h"
#include "app/litigation/history/entered_events.h"
#include "app/litigation/history/loan_history.h"
#include "app/litigation/history/suit_progress.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "store/litigation/loan_news.h"

#define JUDGED_EVENTS "decided effective"

static bool has_entered(const json_t *entries, const char *suit, const char *events)
{
    JSON_EACH(entry, entries)
        if (json_member_is(entry, "suit", suit) && json_member_is(entry, "state", "counts") &&
            event_is_among(entry, events))
            return true;
    return false;
}

static void set_entered_number(const json_t *entries, const char *suit, json_t *to)
{
    JSON_EACH(entry, entries)
        if (json_member_is(entry, "suit", suit) && json_member_is(entry, "state", "counts") &&
            json_member_bytes(entry, "case_no").n > 0)
            json_member_set(to, "entered_case_number", json_member_bytes(entry, "case_no"));
}

static enum gz_err find_entered_end(const struct litigation *l, const struct suit *s,
                                    const struct matter *m, json_t *to)
{
    DEFER(loan_facts_fini) struct loan_facts      f = {0};
    DEFER(json_unref) json_t                     *entries = NULL;
    DEFER(loan_history_free) struct loan_history *history = NULL;
    TRY(loan_facts_read_unlimited(l->bank, l->db, bytes_str(m->handle), &f));
    TRY(entered_events_read(l->db, &f, &entries));
    set_entered_number(entries, s->reference, to);
    if (!has_entered(entries, s->reference, JUDGED_EVENTS " " SUIT_ENDS)) return GZ_OK;
    TRY(loan_history_count(l, &f, date_in_beijing(clock_now()), &history));
    const struct loan_event *end = suit_progress_end(history, s->reference);
    if (end == NULL && has_entered(entries, s->reference, JUDGED_EVENTS))
        end = suit_progress_last(history, s->reference, ON(DECIDED) | ON(EFFECTIVE));
    if (end != NULL) json_member_set(to, "entered_end", bytes_str(event_shapes[end->kind].name));
    return GZ_OK;
}

/* Most loans have no entry at all, and each news of a court makes their overview anew. A loan that
 * cannot be read has its row on the page of today, and stays in the lists. */
enum gz_err entered_end_set(const struct litigation *l, const struct suit *s,
                            const struct matter *m, json_t *to)
{
    bool has_entries;
    TRY(loan_has_kind(l->db, s->matter_id, BYTES_LIT(ENTERED_KIND), &has_entries));
    const enum gz_err e = has_entries ? find_entered_end(l, s, m, to) : GZ_OK;
    return e == GZ_CORRUPT ? GZ_OK : e;
}
