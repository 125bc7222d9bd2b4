#include "app/litigation/notice/remind_customers.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/filing/payment_instructions.h"
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/settlement/settlement_repayment_plan.h"
#include "app/litigation/suit/loan_parties.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/customer_loan_summary.h"
#include "app/loan/party_classification.h"
#include "app/loan/party_named_in_record.h"
#include "app/record/intake_closed.h"
#include "app/record/lookup_hash.h"
#include "base/beijing.h"
#include "litigation/suit_field_schema.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/suit_table.h"

enum { REMIND_DAYS = 3, SERVICE_NOTIFY_DAYS = 15, SETTLEMENT_NOTIFY_DAYS = 7 };

struct check_if_queued_reminder_still_due {
    const struct customer_message *wanted;
    bool                           is_found;
};

struct person_to_remind {
    const struct litigation_context           *l;
    /* If not NULL, no reminders are queued. The run only checks whether the queued message
     * search->wanted is still due. */
    struct check_if_queued_reminder_still_due *search;
    const struct loan_facts                   *facts;
    struct person_role_in_loan                 person;
    struct time                                now;
    struct date                                today;

    /* The loan's history, or NULL if calculating it failed with history_error. */
    const struct loan_history *history;
    enum gz_err                history_error;
};

struct pending_customer_reminder {
    enum customer_message_kind kind;
    /* The reminder links to the customer app's URL /phone/PAGE/ID. */
    const char                *page, *id;
    /* The last day on which the reminder may be sent; year 0 if there is nothing to send. */
    struct date                last_day;
    /* Distinguishes reminders about different settlement offers that have the same last day. */
    int64_t                    offer_number;
};

static enum gz_err queue_customer_reminder(const struct person_to_remind   *p,
                                           struct pending_customer_reminder reminder)
{
    if (reminder.last_day.year == 0 || date_to_days(reminder.last_day) < date_to_days(p->today))
        return GZ_OK;
    char                    day[DATE_TEXT_SIZE];
    struct customer_message m = {
        .kind = reminder.kind,
        .created_s = p->now.s,
        .expires_s = beijing_midnight(date_of_days(date_to_days(reminder.last_day) + 1)).s};
    lookup_hash_person(p->l->bank, p->person.id_number, m.person_hash);
    (void)snprintf(m.link, sizeof m.link, "/phone/%s/%s", reminder.page, reminder.id);
    (void)snprintf(m.dedup_key, sizeof m.dedup_key, "%s %s %lld", reminder.id,
                   date_encode(reminder.last_day, day), (long long)reminder.offer_number);
    if (p->search != NULL) {
        const struct customer_message *wanted = p->search->wanted;
        p->search->is_found |=
            wanted->kind == m.kind && strcmp(wanted->dedup_key, m.dedup_key) == 0 &&
            memcmp(wanted->person_hash, m.person_hash, sizeof m.person_hash) == 0;
        return GZ_OK;
    }
    DB_BEGIN(p->l->db);
    TRY(customer_message_insert(p->l->db, &m));
    return db_commit(p->l->db);
}

static enum gz_err remind_customer_of_deadline(const struct person_to_remind *p,
                                               enum customer_message_kind     kind,
                                               const char *page_path, const char *page_item_id,
                                               struct date day)
{
    if (day.year == 0 || date_to_days(day) - date_to_days(p->today) > REMIND_DAYS) return GZ_OK;
    return queue_customer_reminder(
        p, (struct pending_customer_reminder){kind, page_path, page_item_id, day, 0});
}

static enum gz_err remind_customer_of_suit(const struct person_to_remind         *p,
                                           const struct suit_served_on_defendant *s)
{
    const struct defendant_case_status *at = &s->party_status;
    const struct date                   notify_until =
        date_of_days(date_to_days(at->served_on) + SERVICE_NOTIFY_DAYS);
    if (at->may_answer) {
        TRY(queue_customer_reminder(p, (struct pending_customer_reminder){MESSAGE_SUIT_SERVED,
                                                                          "suits", s->reference,
                                                                          notify_until, 0}));
        TRY(remind_customer_of_deadline(p, MESSAGE_DEFENCE_DUE, "suits", s->reference,
                                        at->answer_by.date));
    }
    if (at->stage == PARTY_HEARING && at->entry != NULL)
        TRY(remind_customer_of_deadline(p, MESSAGE_HEARING, "suits", s->reference,
                                        at->entry->occurs_on));
    const struct working_day_date *days = s->deadlines.by_deadline_code;
    TRY(remind_customer_of_deadline(p, MESSAGE_APPEAL_DUE, "suits", s->reference,
                                    days[LAST_DAY_JURISDICTION_APPEAL].date));
    const bool is_judged = at->judgment != NULL;
    return remind_customer_of_deadline(p, MESSAGE_APPEAL_DUE, "suits", s->reference,
                                       is_judged ? at->appeal_by : days[LAST_DAY_APPEAL].date);
}

/* Notifies the borrower that the bank has refused a settlement offer, or that an offer has lapsed.
 * Only the newest event counts, because the borrower's page shows no earlier outcome. */
static enum gz_err notify_offer_refused_or_lapsed(const struct person_to_remind     *p,
                                                  const struct repayment_settlement *s)
{
    if (s->events.n == 0) return GZ_OK;
    const struct settlement_history_event *m = &s->events.all[s->events.n - 1];
    const bool is_refused = m->kind == SETTLEMENT_REFUSE && !m->is_by_customer;
    if (!is_refused && m->kind != SETTLEMENT_LAPSE) return GZ_OK;
    const struct date until =
        date_of_days(date_to_days(date_in_beijing(m->at)) + SETTLEMENT_NOTIFY_DAYS);
    return queue_customer_reminder(
        p, (struct pending_customer_reminder){MESSAGE_SETTLEMENT_CHANGED, "settlements",
                                              p->facts->matter, until, m->offer_number});
}

/* Notifies the borrower once each time the repayment plan becomes fulfilled or breached. The
 * message is void if that change is undone. Nothing is queued until the stored settlement `s`,
 * which may briefly lag behind, has reached `current_state` too. */
static enum gz_err notify_plan_fulfilled_or_breached(const struct person_to_remind     *p,
                                                     const struct repayment_settlement *s,
                                                     enum instalment_plan_state current_state)
{
    if (current_state != s->progress.state ||
        (current_state != INSTALMENT_PLAN_FULFILLED && current_state != INSTALMENT_PLAN_BREACHED))
        return GZ_OK;
    return queue_customer_reminder(p,
                                   (struct pending_customer_reminder){
                                       MESSAGE_SETTLEMENT_CHANGED, "settlements", p->facts->matter,
                                       date_of_days(s->state_changed_day + SETTLEMENT_NOTIFY_DAYS),
                                       s->agreed.number + (s->state_change_count << 32)});
}

/* Whether the person has died, or the person or his firm is deregistered or bankrupt. A status
 * record that may concern a namesake also counts, because omitting a reminder does less harm than
 * sending a wrong reminder. */
static bool is_defunct_or_bankrupt(const struct person_to_remind *p)
{
    const struct loan_facts *f = p->facts;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        if (!record_is_current_and_of_kind(f, r, "loan.status") ||
            !spaced_list_contains_word(BYTES_LIT("死亡 注销 破产受理"),
                                       loan_field_value(f, r, "status")))
            continue;
        const enum record_person_match naming = record_match_against_person(f, r, &p->person);
        if (naming == RECORD_NAMES_NOBODY
                ? party_role_and_type_of(f, p->person.party).is_main_borrower
                : naming != RECORD_NAMES_ANOTHER)
            return true;
    }
    return false;
}

/* Reminds the person of the payment that is due under a repayment plan or a court decision. This
 * covers only the one payment that the customers' phone UI shows as due. */
static enum gz_err remind_of_plan_or_judgment_payment(const struct person_to_remind         *p,
                                                      const struct suit_served_on_defendant *suit)
{
    DEFER(payment_instructions_fini) struct payment_instructions pay = {0};
    TRY(payment_instructions_calculate(
        &(struct loan_as_seen_by_debtor){p->l->settings, p->facts, &p->person, p->history, suit},
        &pay));
    const struct payment_due line = pay.due;
    if (line.kind == PAY_SCHEDULED)
        return remind_customer_of_deadline(p, MESSAGE_INSTALMENT, "loans", p->facts->matter,
                                           line.by);
    if (line.kind != PAY_INSTALMENT && line.kind != PAY_JUDGED) return GZ_OK;
    if (line.ground == GROUND_PLAN)
        return remind_customer_of_deadline(p, MESSAGE_INSTALMENT, "settlements", p->facts->matter,
                                           line.by);
    if (!suit->party_status.may_see_decision) return GZ_OK;
    return remind_customer_of_deadline(p, MESSAGE_INSTALMENT, "suits", suit->reference, line.by);
}

static enum gz_err remind_customer_of_payment(const struct person_to_remind         *p,
                                              const struct suit_served_on_defendant *suit)
{
    DEFER(repayment_settlement_fini) struct repayment_settlement s = {0};
    const struct loan_facts                                     *f = p->facts;
    const struct settlement_offer *offer = &s.state_machine.newest_offer;
    struct loan_debt               debt;
    struct customer_loan_summary   loan;
    TRY(repayment_settlement_read(p->l->bank, p->l->db, f->matter_id, &s));
    if (settlement_has_open_offer(&s) && !offer->has_customer_agreed)
        TRY(queue_customer_reminder(p, (struct pending_customer_reminder){
                                           MESSAGE_SETTLEMENT_OFFER, "settlements", f->matter,
                                           settlement_offer_deadline(offer), offer->number}));
    TRY(notify_offer_refused_or_lapsed(p, &s));
    if (is_defunct_or_bankrupt(p)) return GZ_OK;
    TRY(p->history_error);
    TRY(loan_debt_demandable_from_debtor(p->history, (struct debt_suit_and_party_filter){0},
                                         p->today, &debt));
    if (debt.is_all_sold || (loan_debt_awaits_enforcement_proceeds(&debt) && debt.sums.total == 0))
        return GZ_OK;
    const enum instalment_plan_state plan = p->history->plan.standing.state;
    TRY(notify_plan_fulfilled_or_breached(p, &s, plan));
    if (plan == INSTALMENT_PLAN_RUNNING || plan == INSTALMENT_PLAN_FULFILLED)
        return remind_of_plan_or_judgment_payment(p, suit);
    if (debt.basis != DEBT_CONTRACT)
        return debt.is_in_force ? remind_of_plan_or_judgment_payment(p, suit) : GZ_OK;
    TRY(customer_loan_summary_as_of_today(f, suit_settings_interest_rules(p->l->settings, f),
                                          p->today, &loan));
    return remind_customer_of_deadline(p, MESSAGE_INSTALMENT, "loans", f->matter, loan.next_due);
}

static enum gz_err queue_reminders_for_person(const struct person_to_remind *p)
{
    DEFER(suit_served_on_defendant_fini) struct suit_served_on_defendant suit = {0};
    struct person_viewing_suit who = suit_viewer_from_loan_party(p->facts, &p->person);
    who.today = p->today;
    who.history = p->history;
    const enum gz_err e =
        find_suit_served_on_defendant(p->l->bank, p->l->db, p->facts->matter_id, &who, &suit);
    if (e != GZ_MISSING) TRY(e == GZ_OK ? remind_customer_of_suit(p, &suit) : e);
    const bool is_borrower = p->person.role == PERSON_BORROWER || p->person.role == PERSON_OWNER;
    const bool may_see_sums = !p->person.has_no_record && !loan_has_conflicting_borrowers(p->facts);
    if (!is_borrower || !may_see_sums || intake_is_closed()) return GZ_OK;
    return remind_customer_of_payment(p, &suit);
}

/* Queues the reminders for every person of the loan. A payment counts as soon as it is recorded,
 * before the courts have cosigned its record. */
static enum gz_err queue_reminders_for_loan(const struct litigation_context *l, int64_t loan_id,
                                            struct time                                now,
                                            struct check_if_queued_reminder_still_due *search)
{
    DEFER(loan_facts_fini) struct loan_facts      f = {0};
    DEFER(loan_history_free) struct loan_history *history = NULL;
    struct person_to_remind p = {l, search, &f, .now = now, .today = date_in_beijing(now)};
    struct matter           m;
    const char             *why;
    enum gz_err             failure = GZ_OK;
    TRY(matter_get_id(l->db, loan_id, &m));
    TRY(loan_facts_read_with_unpublished_records(l->bank, l->db, false, bytes_str(m.handle), &f,
                                                 &why));
    p.history_error = loan_history_build_from_records(l, &f, p.today, &history);
    p.history = history;
    TRY(loan_facts_set_remainder(&f, judgment_remainder_terms(history)));
    TRY(due_by_complaint_apply(history, &f));
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    TRY(loan_customers_read(l->bank, l->db, &f, &customers));
    POOL_EACH(customer, customers) {
        p.person = *customer;
        const enum gz_err e = queue_reminders_for_person(&p);
        if (e != GZ_OK) failure = e;
    }
    return failure;
}

enum gz_err remind_customers(const struct litigation_context *l, int64_t loan_id, struct time now)
{
    return queue_reminders_for_loan(l, loan_id, now, NULL);
}

/* Finds the loan that a reminder's link is about. The link ends with a suit's reference or with a
 * loan's public ID. */
static enum gz_err find_loan_of_reminder_url(struct db *db, const char *url, int64_t *out)
{
    DEFER(suit_fini) struct suit s = {0};
    const char                  *last = strrchr(url, '/');
    if (last == NULL) return GZ_MISSING;
    const enum gz_err e = suit_get(db, bytes_str(last + 1), &s);
    if (e == GZ_MISSING) return search_matter(db, bytes_str(last + 1), out);
    return e == GZ_OK ? joined_matter_loan(db, s.matter_id, out) : e;
}

enum gz_err is_queued_customer_message_still_needed(const struct litigation_context *l,
                                                    const struct customer_message   *m,
                                                    struct time now, bool *out)
{
    struct check_if_queued_reminder_still_due search = {m, false};
    int64_t                                   loan_id = 0;
    *out = m->kind > MESSAGE_SETTLEMENT_OFFER && m->kind != MESSAGE_SETTLEMENT_CHANGED;
    if (*out) return GZ_OK;
    enum gz_err e = find_loan_of_reminder_url(l->db, m->link, &loan_id);
    if (e == GZ_OK) e = queue_reminders_for_loan(l, loan_id, now, &search);
    *out = search.is_found;
    return *out || e == GZ_MISSING || e == GZ_ERASED ? GZ_OK : e;
}
