/* What the tests of the debt under a judgment share. */
#pragma once
#include "app/litigation/judged/judgment_debt_summary.h"

#include "api/litigation/progress/judgment_debt_view.h"
#include "app/litigation/history_fixture.h"
#include "app/litigation/judged_fixture.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/correction/suit_changes_since_draft.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "host/json_path.h"
#include "litigation/reference_data.h"
#include "store/litigation/motion_row.h"

/* The court does not say how many days it has granted for paying. */
#define UNTIMED                                                                                    \
    ACCEPTED                                                                                       \
    "," ENTRY("decision", "05-06", ",'result':'judgment'") "," ENTRY("effective", "06-03", "")

/* A judgment with the complaint's sums, whatever an amendment has prefilled. */
#define AS_FIRST_CLAIMED                                                                           \
    "{'principal':'100000','interest':'940','penalty':'4000','compound':'40','costs':'3000',"      \
    "'counted_until':'2025-02-28','runs':'不再计息','fee':'0','grounds':'按起诉状判决'}"

/* All records then come by the day of the decision. */
static inline struct judged_desk open_desk_decided_today(void **state, const char *result)
{
    static char today[DATE_TEXT_SIZE];
    char        docket[512];
    (void)snprintf(docket, sizeof docket,
                   DOCKET(ACCEPTED ",{'code':'decision','result':'%s','at':'%sT10:00:00+08:00'}"),
                   result, date_encode(date_in_beijing(clock_now()), today));
    return open_desk(state, today, docket);
}

/* "": there is no such member. Truths are "true" and "false". */
static inline void assert_debt(struct judged_desk *d, const char *path, const char *text)
{
    read_debt(d);
    DEFER(json_unref) json_t *debt =
        d->debt.suit == NULL ? NULL : judgment_debt_view_json(&d->debt);
    const json_t *value = json_path_get(debt, path);
    const char   *own = json_is_boolean(value) ? (json_is_true(value) ? "true" : "false")
                        : value == NULL        ? ""
                                               : json_string_value(value);
    if (own == NULL || strcmp(own, text) != 0) fail_msg("%s: %s, not %s", path, own, text);
}

static inline bool has_row(struct judged_desk *d, const char *code)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    read_debt(d);
    assert_ok(deadline_rows_calculate(d->history, day_of_text(d->today), NULL, &rows));
    POOL_EACH(row, rows)
        if (strcmp(row->wording->api_name, code) == 0) return true;
    return false;
}

static inline void assert_refused(struct judged_desk *d, judged_step step, const char *typed,
                                  const char *words)
{
    if (try_step(d, step, typed) == GZ_OK || strstr(d->why, words) == NULL)
        fail_msg("%s: %s", typed, d->why);
}

static inline uint64_t newest_record_seq(const struct judged_desk *d)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const struct litigation_context          l = litigation_of(d);
    assert_ok(loan_history_read_records(&l, d->sued.suit.matter_id, &f));
    return loan_facts_newest_record_seq(&f);
}

/* The new draft knows all records so far, whereas the fixture's first one knows none. */
static inline void replace_draft(struct judged_desk *d, const json_t *suit)
{
    const struct litigation_context  l = litigation_of(d);
    const struct suit_stored_content content = {suit, .last_record_seq = newest_record_seq(d)};
    assert_ok(suit_content_encrypt(l.bank, l.db, &content, &d->sued.suit));
    assert_ok(db_begin(l.db));
    assert_ok(suit_update(l.db, &d->sued.suit));
    assert_ok(db_commit(l.db));
}

static inline void let_draft_know_records(struct judged_desk *d)
{
    const struct litigation_context            l = litigation_of(d);
    json_t                                    *stored;
    DEFER(loaded_suit_fini) struct loaded_suit loaded =
        loaded_suit_init(l.bank, l.db, &d->sued.suit);
    assert_ok(loaded_suit_get_json(&loaded, &stored));
    replace_draft(d, stored);
}

static inline void add_amendment(const struct judged_desk *d, const char *reference,
                                 enum motion_state state, const char *quoted)
{
    const struct litigation_context          l = litigation_of(d);
    DEFER(buf_fini) struct buf               text = {0};
    DEFER(motion_row_fini) struct motion_row row = {.suit_id = d->sued.suit.id,
                                                    .kind = "amendment",
                                                    .state = state,
                                                    .version = 1,
                                                    .drafted_by = d->sued.suit.drafted_by};
    char                                     about[128];
    (void)snprintf(row.reference, sizeof row.reference, "%s", reference);
    (void)snprintf(about, sizeof about, MOTION_PART_ABOUT, "text", reference);
    set_quoted(&text, quoted);
    assert_ok(loan_text_encrypt(l.bank, l.db, d->sued.suit.matter_id, bytes_str(about),
                                buf_bytes(&text), &row.sealed));
    assert_ok(buf_add(&row.story, buf_bytes(&row.sealed)));
    assert_ok(db_begin(l.db));
    assert_ok(motion_row_put(l.db, &row));
    assert_ok(db_commit(l.db));
}

/* The amendment knows all records so far, and counts its sums through 10 April 2025. */
static inline void amend_claim(const struct judged_desk *d, const char *sums)
{
    DEFER(json_unref) json_t *motion = json_sprintf(
        "{'seen_seq':%d,'text':{'line':{'elements':{%s,'interest_until':'2025-04-10'}}}}",
        (int)newest_record_seq(d), sums);
    add_amendment(d, "A1", MOTION_COUNTER, json_string_value(motion));
}

static inline void assert_enforceable_until(struct judged_desk *d, const char *day)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    struct date                                    latest = {0};
    read_debt(d);
    assert_ok(deadline_rows_calculate(d->history, day_of_text(d->today), NULL, &rows));
    POOL_EACH(row, rows)
        if (row->code == LAST_DAY_ENFORCE) latest = row->latest;
    assert_string_equal(iso_date_text_of(latest).text, day);
}
