/* A judged suit whose records arrive on their days, and the answers about deducted payments. The
 * answers are one letter for each asked booking: d (deducted), n (not deducted), a digit for that
 * open line, or a for all open lines. */
#pragma once
#include "api/litigation/progress/judged_debt_fixture.h"
#include "app/clock_fixture.h"
#include "app/litigation/history/settle/payment_places.h"
#include "app/litigation/judged/balance_entry.h"
#include "app/litigation/judged/deduction_question.h"

static const struct account reviewing_account = {
    .name = "feng", .branch = "一支行", .role = ROLE_REVIEWER};

/* The clock never goes back, because evidence numbers ascend with it. */
static inline void go_to(struct judged_desk *d, const char *day)
{
    static char today[DATE_TEXT_SIZE];
    if (d->today != NULL && strcmp(day, d->today) <= 0) return;
    fixture_set_day(&d->sued.loan.b->f, day_of_text(day));
    d->today = date_encode(day_of_text(day), today);
}

/* It is 1 January 2025, and the draft knows no repayment. */
static inline struct judged_desk open_early_desk(void **state, const char *docket)
{
    fixture_set_day(&((struct installed_bank *)*state)->f, day_of_text("2025-01-01"));
    struct judged_desk d = open_desk(state, "2025-01-01", docket);
    let_draft_know_records(&d);
    return d;
}

/* The books report the principal on its day, or today if that day has passed. */
static inline void pay(struct judged_desk *d, const char *day, const char *yuan, const char *more)
{
    go_to(d, day);
    record_repayment(d->sued.loan, day, yuan, "0.00", more);
}

static inline void take_step_as_reviewer(struct judged_desk *d, judged_step step, const char *typed)
{
    const struct account officer = d->officer;
    d->officer = reviewing_account;
    take_step(d, step, typed);
    d->officer = officer;
}

static inline bool is_asked(struct judged_desk *d)
{
    read_debt(d);
    return debt_stop_has_cause(d->debt.suit, STOP_DEDUCTION_UNSTATED);
}

static inline struct deduction_question question_for(struct judged_desk *d, const char *payment)
{
    read_debt(d);
    const struct decided_suit_context s = suit_of(d);
    return deduction_question_of_case(&s, &d->officer, payment, &d->debt.pool);
}

/* `days` are those of all asked bookings, such as "03-25 06-01". */
static inline void assert_asked(struct judged_desk *d, const char *days)
{
    char got[256] = "";
    assert_int_equal(is_asked(d), days[0] != 0);
    const struct bookings asked =
        payment_places_asked(&d->debt.suit->built->places->newest, &d->debt.pool);
    POOL_EACH(b, asked)
        (void)sprintf(got + strlen(got), "%s%s", got[0] == 0 ? "" : " ",
                      iso_date_text_of(date_of_days(b->day)).text + strlen("2025-"));
    assert_string_equal(got, days);
}

/* Returns the members of a request, each behind a comma. `q` is needed only for a digit. */
static inline const char *singly(const char *letters, const struct deduction_question *q)
{
    static char text[900];
    size_t      n = (size_t)sprintf(text, ",'deduction':'singly'");
    for (const char *c = letters; *c != 0; c++)
        n += (size_t)snprintf(text + n, sizeof text - n, ",'payment.%td':'%s'", c - letters + 1,
                              *c == 'd'   ? "deducted"
                              : *c == 'n' ? "not_deducted"
                              : *c == 'a' ? "lines"
                                          : q->open.all[*c - '1'].key);
    return text;
}

static inline enum gz_err try_answer(struct judged_desk *d, const char *payment,
                                     const char *letters)
{
    char                            typed[1024];
    const struct deduction_question q = question_for(d, payment);
    (void)snprintf(typed, sizeof typed, "{'payment':'%s','asked':'%s'%s}", payment,
                   payment_places_digest(&q.placed, q.record).text, singly(letters, &q));
    return try_step(d, deduction_question_answer, typed);
}

static inline void answer(struct judged_desk *d, const char *letters)
{
    assert_int_equal(question_for(d, "").asked.n, strlen(letters));
    if (try_answer(d, "", letters) != GZ_OK) fail_msg("%s: %s", letters, d->why);
}

static inline void answer_as_reviewer(struct judged_desk *d, const char *letters)
{
    const struct account officer = d->officer;
    d->officer = reviewing_account;
    answer(d, letters);
    d->officer = officer;
}

static inline void close_first_open_line(struct judged_desk *d)
{
    char typed[256];
    (void)snprintf(typed, sizeof typed, "{'line':'%s','reason':'退票'}",
                   question_for(d, "").open.all->key);
    take_step(d, deduction_question_close_line, typed);
}

/* Enters or corrects the part on 10 May, or today if that is later. `sums` are members of the
 * request, each behind a comma. With NULL for `letters`, the form must ask nothing. */
static inline void enter_part(struct judged_desk *d, judged_step step, const char *sums,
                              const char *letters)
{
    char typed[2048];
    go_to(d, "2025-05-10");
    read_debt(d);
    const struct judgment_entry *old = judgment_part_to_correct(d->history, "S");
    (void)snprintf(typed, sizeof typed,
                   "{'runs':'不再计息','fee':'0','replaces':'%s','reason':'更正'%s%s}",
                   old == NULL ? "" : old->record, sums,
                   letters == NULL   ? ",'deduction':''"
                   : letters[0] == 0 ? ""
                                     : singly(letters, NULL));
    take_step(d, step, typed);
}

static inline void award(struct judged_desk *d, const char *sums, const char *letters)
{
    enter_part(d, enter_judgment, sums, letters);
}

static inline void confirm_balance(struct judged_desk *d, const char *day, const char *sums)
{
    char typed[512];
    go_to(d, day);
    d->scan = BYTES_LIT("%PDF-1.7 a");
    (void)snprintf(
        typed, sizeof typed,
        "{'on':'%s','reason':'对账','delay':'不计','delay_interest':'0','runs':'按判项'%s}", day,
        sums);
    take_step(d, balance_entry_enter, typed);
    d->scan = (struct bytes){0};
    take_step_as_reviewer(d, balance_entry_approve, "{'record':true}");
}

/* Stores an answer with the members that an older release wrote. */
static inline enum gz_err answer_as_older_release(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t *entry = json_deep_copy(x->form);
    json_member_set(entry, "about",
                    bytes_str(judgment_current_operative_part(x->suit.history, "S")->record));
    return store_judgment_record(
        x, entry,
        (struct judgment_record_and_audit_labels){json_member_str(x->form, "event"), "确认",
                                                  "deduction_stated", x});
}
