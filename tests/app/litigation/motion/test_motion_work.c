/* A motion's way to the court, with its filing played by events: what e2e/motions cannot bring a
 * real court to do. */
#include "app/litigation/lists/suit_court_status.h"
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/motion/motion_workflow_actions.h"
#include "app/litigation/motion/cosigned_suit.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_progress.h"
#include "base/beijing.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"
#include "store/litigation/newest_loan_record.h"

#define SETTLED "{'reason':'settled'}"

struct clerks {
    struct sued                 *x;
    struct account               reviewer;
    struct buf                   why;
    struct motion_action_context w;
};
static void clerks_fini(struct clerks *c)
{
    motion_action_context_fini(&c->w);
    buf_fini(&c->why);
}

static void clerks_init(struct clerks *c, void **state)
{
    c->x = sued_open(state);
    c->reviewer = (struct account){
        .name = "feng", .role = ROLE_REVIEWER, .person = "冯", .branch = "x", .password = "x"};
    c->w = (struct motion_action_context){&c->x->l, &c->x->officer, &c->x->suit, .why = &c->why};
    assert_ok(db_begin(c->x->l.db));
    assert_ok(account_add(c->x->l.db, &c->reviewer));
    /* The suit has seen the records so far, and none that comes within this millisecond. */
    struct newest_loan_record newest;
    assert_ok(
        newest_loan_record_received_by_time(c->x->l.db, c->x->suit.matter_id, INT64_MAX, &newest));
    c->x->suit.drafted_ms = newest.received_ms;
    assert_ok(suit_update(c->x->l.db, &c->x->suit));
    assert_ok(db_commit(c->x->l.db));
}

/* The motion as it stands now, in this person's hand. */
static struct motion_action_context *work_of(struct clerks *c, const struct account *who)
{
    char reference[FILING_REFERENCE_MAX + 1];
    memcpy(reference, c->w.motion.row.reference, sizeof reference);
    motion_fini(&c->w.motion);
    assert_ok(motion_read(&c->x->l, &c->x->suit, bytes_str(reference), &c->w.motion));
    c->w.by = who;
    c->why.n = 0;
    return &c->w;
}
#define OFFICER(c)  work_of(&(c), &(c).x->officer)
#define REVIEWER(c) work_of(&(c), &(c).reviewer)
#define STATE(c)    motion_state_name(OFFICER(c)->motion.state)

static void draft_new(struct clerks *c, enum motion_kind kind, const char *answers)
{
    DEFER(json_unref) json_t *said = json_of_quoted(answers);
    motion_fini(&c->w.motion);
    c->w.by = &c->x->officer;
    if (motion_create_or_update_draft(&c->w, kind, said) != GZ_OK)
        fail_msg("%.*s", (int)c->why.n, c->why.p);
}

static void pass_review(struct clerks *c)
{
    assert_ok(motion_submit_for_review(OFFICER(*c)));
    assert_ok(motion_approve(REVIEWER(*c), MOTION_WARNINGS_CONFIRMED));
}

static void filing_meets(struct clerks *c, enum filing_event_kind kind)
{
    DEFER(json_unref) json_t *defects = json_of_quoted("[{'code':'slot','detail':'缺页'}]");
    assert_ok(filing_apply_event_and_commit(c->x->l.db, OFFICER(*c)->motion.filing.id,
                                            (struct filing_event){.kind = kind}, defects));
}

static void court_takes(struct clerks *c)
{
    DEFER(json_unref) json_t *status = json_of_quoted("{'state':'received','receipt':'r'}");
    const struct filing_event e = {
        .kind = FILING_STATUS, .status_version = 1, .court_state = BYTES_LIT("received")};
    struct filing          *f = &OFFICER(*c)->motion.filing;
    enum filing_action_kind act;
    assert_ok(db_begin(c->x->l.db));
    assert_ok(filing_apply_event(c->x->l.db, f, e, &(struct filing_event_data){status, NULL}, &act,
                                 NULL));
    assert_ok(db_commit(c->x->l.db));
}

static enum gz_err note_counter(struct clerks *c)
{
    const struct permission_request permit =
        account_build_permission_request(&c->x->officer, ACT_SUIT_FILE);
    char day[DATE_TEXT_SIZE];
    return motion_mark_filed_in_person(OFFICER(*c), &permit,
                                       bytes_str(date_encode(date_in_beijing(clock_now()), day)),
                                       BYTES_LIT("%PDF-1.7 a"));
}

/* Of the motion as it was drafted last. */
static const char *drafted_at(struct clerks *c, const char *path)
{
    return shown_at(c->w.motion.text, path);
}

static bool has_change_task(struct clerks *c)
{
    struct changed_loan_task t;
    assert_ok(suit_check_loan_changes(&c->x->l, &c->x->suit));
    assert_ok(suit_get_loan_change_task(c->x->l.db, &c->x->suit, &t));
    return t.from_seq != 0;
}

/* --- two persons ------------------------------------------------------------------------------ */

static void who_has_drafted_it_does_not_approve_in_any_role(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    clerks_init(&c, state);
    struct account promoted = c.x->officer;
    promoted.role = ROLE_REVIEWER;
    draft_new(&c, MOTION_WITHDRAWAL, SETTLED);
    assert_ok(motion_submit_for_review(OFFICER(c)));
    assert_int_equal(motion_approve(OFFICER(c), MOTION_WARNINGS_CONFIRMED), GZ_DENIED);
    assert_int_equal(motion_approve(work_of(&c, &promoted), MOTION_WARNINGS_CONFIRMED), GZ_DENIED);

    /* The reviewer has read it, and the officer is quicker. */
    DEFER(motion_action_context_fini) struct motion_action_context late = *REVIEWER(c);
    late.motion = (struct motion){0};
    assert_ok(motion_read(late.l, late.suit, BYTES_LIT("S-M1"), &late.motion));
    assert_ok(motion_discard(OFFICER(c), BYTES_LIT("不撤了")));
    assert_int_equal(motion_approve(&late, MOTION_WARNINGS_CONFIRMED), GZ_CONFLICT);
    assert_string_equal(STATE(c), "dropped");
}

static void what_is_old_by_its_filing_does_not_go(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    struct official_seal_config      sealing = {.is_required = true};
    clerks_init(&c, state);
    c.x->l.sealing = &sealing;
    draft_new(&c, MOTION_WITHDRAWAL, SETTLED);
    pass_review(&c);
    assert_string_equal(STATE(c), "approved");
    c.x->l.sealing = NULL;
    REPAY_PART(c.x);
    assert_int_equal(motion_queue_filing(OFFICER(c)), GZ_CONFLICT);
    assert_int_equal(OFFICER(c)->motion.filing.id, 0);
}

static void a_loan_of_two_matters_gets_its_motion(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    struct matter                    other;
    clerks_init(&c, state);
    record_on((struct test_loan){c.x->loan.b, "OTHER-1"}, "2024-03-01", "loan.party",
              "'role':'小微企业主','name':'林晓岚','id_type':'居民身份证','id_number':'" LIN
              "','address':'同心路211号'");
    publish_all(c.x);
    assert_ok(matter_next(c.x->l.db, c.x->suit.matter_id, &other));
    assert_ok(db_begin(c.x->l.db));
    assert_ok(merge_duplicate_loans(c.x->l.db, c.x->suit.matter_id, other.id));
    assert_ok(db_commit(c.x->l.db));
    draft_new(&c, MOTION_WITHDRAWAL, SETTLED);
    pass_review(&c);
    assert_string_equal(STATE(c), "sending");
    assert_ok(motion_hold_filing_if_outdated(&c.x->l, &OFFICER(c)->motion.filing));
}

static void what_gets_old_while_the_court_is_away_is_held(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    clerks_init(&c, state);
    REPAY_PART(c.x);
    draft_new(&c, MOTION_AMENDMENT, "{}");
    pass_review(&c);
    assert_ok(motion_hold_filing_if_outdated(&c.x->l, &OFFICER(c)->motion.filing));
    repay_note(c.x, "2025-03-14", "1000.00", "12.00");
    assert_int_equal(motion_hold_filing_if_outdated(&c.x->l, &OFFICER(c)->motion.filing), GZ_BUSY);
    assert_string_equal(STATE(c), "untaken");
    assert_ok(motion_create_or_update_draft(OFFICER(c), MOTION_AMENDMENT, NULL));
    assert_string_equal(drafted_at(&c, "line/evidence/0/number"), "5");
}

/* --- its filing ------------------------------------------------------------------------------- */

static void defects_are_mended_under_the_same_reference(void **state)
{
    DEFER(clerks_fini) struct clerks             c = {0};
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    struct suit_status                           at;
    DEFER(json_unref) json_t                    *other = json_of_quoted("{'reason':'paid'}");
    clerks_init(&c, state);
    draft_new(&c, MOTION_WITHDRAWAL, SETTLED);
    pass_review(&c);
    const struct filing first = OFFICER(c)->motion.filing;
    filing_meets(&c, FILING_WAIT_OVER);
    filing_meets(&c, FILING_DEFECTS);
    assert_string_equal(STATE(c), "untaken");
    assert_ok(suit_filings_load(c.x->l.db, c.x->suit.id, &filings));
    assert_ok(suit_status_of(c.x->l.db, SUIT_APPROVED, &filings, &at));
    assert_true(at.open_tasks == 0 && at.motion_work_ms != 0 &&
                at.progress.filing_state == FILING_FILED);

    /* The released command does not put its own paper in the motion's place. */
    assert_int_equal(suit_submit_withdrawal_or_amendment(
                         &c.x->l, &c.reviewer, BYTES_LIT("S"),
                         (struct withdraw_or_amend_request){SUIT_WITHDRAWAL, BYTES_LIT("%PDF-")},
                         &c.why),
                     GZ_CONFLICT);
    assert_ok(motion_create_or_update_draft(OFFICER(c), MOTION_WITHDRAWAL, other));
    assert_int_equal(motion_queue_filing(OFFICER(c)), GZ_CONFLICT);
    pass_review(&c);
    const struct filing *mended = &OFFICER(c)->motion.filing;
    assert_true(mended->id == first.id && mended->context.state == FILING_READY);
    assert_false(hash_eq(mended->line, first.line));
}

static void what_may_have_arrived_is_not_dropped_but_may_be_carried_there(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    clerks_init(&c, state);
    court_enters(c.x, "decision", "2025-04-01", ",'result':'judgment','days':10");
    court_enters(c.x, "decision_served", date_encode(date_in_beijing(clock_now()), (char[16]){0}),
                 ",'party':1");
    draft_new(&c, MOTION_APPEAL,
              "{'request':'改判','reason':'有约定','above':'云汀市中级人民法院'}");
    pass_review(&c);
    filing_meets(&c, FILING_WAIT_OVER);
    filing_meets(&c, FILING_LOST);
    assert_int_equal(motion_discard(OFFICER(c), BYTES_LIT("不上诉了")), GZ_CONFLICT);
    filing_meets(&c, FILING_ABSENT);
    assert_string_equal(STATE(c), "untaken"); /* it does not go again against his will */
    assert_ok(note_counter(&c));
    assert_string_equal(STATE(c), "counter");
    assert_int_equal(c.w.motion.filing.context.state, FILING_HELD);
    DEFER(loan_history_free) struct loan_history *history = NULL;
    assert_ok(
        loan_history_read(&c.x->l, c.x->suit.matter_id, date_in_beijing(clock_now()), &history));
    assert_non_null(suit_last_event_of_kinds(history, "S", ON(APPEALED)));
}

static void what_was_carried_there_does_not_go_on_line_as_well(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    clerks_init(&c, state);
    draft_new(&c, MOTION_PRESERVATION, "{'other':'房屋'}");
    pass_review(&c);
    filing_meets(&c, FILING_WAIT_OVER);
    assert_ok(note_counter(&c));
    assert_int_equal(motion_check_before_sending(&c.x->l, c.w.motion.filing.id, &c.why),
                     GZ_CONFLICT);
    filing_meets(&c, FILING_REFUSED);
    assert_int_equal(OFFICER(c)->motion.filing.context.state, FILING_DROPPED);
    draft_new(&c, MOTION_PRESERVATION, "{'movable':'货车'}");
    assert_string_equal(drafted_at(&c, "line/things/0/number"), "2");
    assert_ok(motion_discard(OFFICER(c), BYTES_LIT("不保全了")));

    draft_new(&c, MOTION_WITHDRAWAL, SETTLED);
    pass_review(&c);
    assert_ok(note_counter(&c));
    assert_refused(c.x, MOTION_WITHDRAWAL, "已提交");
    char later[DATE_TEXT_SIZE];
    c.x->today = date_encode(date_of_days(date_to_days(date_in_beijing(clock_now())) + 3), later);
    court_enters(c.x, "proof_due", later, ",'until':'2099-01-05'");
    compose_motion(c.x, MOTION_WITHDRAWAL, SETTLED);
    assert_says(shown_at(c.x->text, "notices"), "已提交过撤诉申请");
}

static void an_appeal_that_the_loan_knows_already_is_noted_all_the_same(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    char                             today[DATE_TEXT_SIZE];
    clerks_init(&c, state);
    c.x->l.has_court = false;
    court_enters(c.x, "decision", "2025-04-01", ",'result':'judgment','days':10");
    draft_new(&c, MOTION_APPEAL,
              "{'request':'改判','reason':'有约定','above':'云汀市中级人民法院'}");
    pass_review(&c);
    court_enters(c.x, "appeal", date_encode(date_in_beijing(clock_now()), today), ",'party':1");
    assert_ok(note_counter(&c));
    assert_string_equal(STATE(c), "counter");
}

static void a_number_that_the_court_has_is_not_given_again(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    clerks_init(&c, state);
    DEFER(filing_fini) struct filing taken_over = {.matter_id = c.x->suit.matter_id,
                                                   .suit_id = c.x->suit.id,
                                                   .reference = "S-M1",
                                                   .kind = "evidence",
                                                   .filed_by = c.x->officer.id,
                                                   .context.state = FILING_FILED};
    assert_ok(filing_encrypt_data(c.x->l.bank, c.x->l.db, &taken_over, BYTES_LIT("{}")));
    assert_ok(db_begin(c.x->l.db));
    assert_ok(filing_add(c.x->l.db, &taken_over));
    assert_ok(db_commit(c.x->l.db));
    draft_new(&c, MOTION_WITHDRAWAL, SETTLED);
    assert_string_equal(c.w.motion.row.reference, "S-M2");
}

/* --- the task `changed` ----------------------------------------------------------------------- */

static void an_amendment_ends_the_task_once_the_court_has_it(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    clerks_init(&c, state);
    REPAY_PART(c.x);
    draft_new(&c, MOTION_AMENDMENT, "{}");
    pass_review(&c);
    assert_true(has_change_task(&c));
    court_takes(&c);
    assert_false(has_change_task(&c));
}

static void a_payment_behind_a_struck_hearing_is_for_the_court(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    clerks_init(&c, state);
    court_enters(c.x, "hearing", "2025-03-06", ",'when':'2025-03-10T09:00:00+08:00'");
    REPAY_PART(c.x);
    assert_false(has_change_task(&c));
    court_enters(c.x, "struck", "2025-03-07",
                 ",'result':'hearing','strikes':'2025-03-06T10:00:00+08:00'");
    assert_true(has_change_task(&c));
}

static void an_amendment_of_sums_does_not_answer_a_bankruptcy(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    struct changed_loan_task         t;
    clerks_init(&c, state);
    REPAY_PART(c.x);
    assert_true(has_change_task(&c));
    assert_ok(suit_get_loan_change_task(c.x->l.db, &c.x->suit, &t));
    t.change_reason_bits |= CHANGE_BANKRUPT;
    assert_ok(db_begin(c.x->l.db));
    assert_ok(changed_loan_task_store(c.x->l.db, &t));
    assert_ok(db_commit(c.x->l.db));
    draft_new(&c, MOTION_AMENDMENT, "{}");
    pass_review(&c);
    court_takes(&c);
    assert_true(has_change_task(&c));
}

static void at_the_counter_it_ends_the_task_for_the_payments_that_it_knows(void **state)
{
    DEFER(clerks_fini) struct clerks c = {0};
    clerks_init(&c, state);
    c.x->l.has_court = false;
    REPAY_PART(c.x);
    draft_new(&c, MOTION_AMENDMENT, "{}");
    pass_review(&c);
    assert_ok(note_counter(&c));
    assert_false(has_change_task(&c));

    repay_note(c.x, "2025-03-14", "1000.00", "12.00");
    draft_new(&c, MOTION_AMENDMENT, "{}");
    pass_review(&c);
    repay_note(c.x, "2025-03-15", "1000.00", "11.85");
    assert_ok(note_counter(&c));
    assert_true(has_change_task(&c));

    /* The next goes on line: its evidence is numbered on, and its claim is the court's. */
    const json_int_t carried_n =
        (json_int_t)json_array_size(json_path_get(c.w.motion.text, "line/evidence"));
    const json_int_t next =
        json_integer_value(json_path_get(c.w.motion.text, "line/evidence/0/number")) + carried_n;
    publish_all(c.x);
    c.x->l.has_court = true;
    draft_new(&c, MOTION_AMENDMENT, "{}");
    assert_true(next > 6 + carried_n);
    assert_int_equal(json_integer_value(json_path_get(c.w.motion.text, "line/evidence/0/number")),
                     next);
    pass_review(&c);
    court_takes(&c);
    assert_refused(c.x, MOTION_AMENDMENT, "无需变更");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(who_has_drafted_it_does_not_approve_in_any_role),
        SUED_TEST(what_is_old_by_its_filing_does_not_go),
        SUED_TEST(a_loan_of_two_matters_gets_its_motion),
        SUED_TEST(what_gets_old_while_the_court_is_away_is_held),
        SUED_TEST(defects_are_mended_under_the_same_reference),
        SUED_TEST(what_may_have_arrived_is_not_dropped_but_may_be_carried_there),
        SUED_TEST(what_was_carried_there_does_not_go_on_line_as_well),
        SUED_TEST(an_appeal_that_the_loan_knows_already_is_noted_all_the_same),
        SUED_TEST(a_number_that_the_court_has_is_not_given_again),
        SUED_TEST(an_amendment_ends_the_task_once_the_court_has_it),
        SUED_TEST(a_payment_behind_a_struck_hearing_is_for_the_court),
        SUED_TEST(an_amendment_of_sums_does_not_answer_a_bankruptcy),
        SUED_TEST(at_the_counter_it_ends_the_task_for_the_payments_that_it_knows),
    };
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    DEFER(fonts_close) struct fonts *opened = sued_fonts;
    RUN_TESTS(tests);
}
