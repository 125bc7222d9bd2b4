/* Every row offers an act that ends or renews it, and the form of that act is enough to do so. */
#include "api/litigation/progress/deadline_view.h"
#include "app/litigation/entering_fixture.h"
#include "app/litigation/history/views/suit_at_court.h"

static json_t *page_of_days(const struct desk *d, const struct loan_deadlines *days,
                            const struct account *who)
{
    json_t *page;
    assert_ok(deadline_view_json(&(struct litigation_context){.db = d->loan.b->f.db}, NULL,
                                 &(struct deadline_action_context){days, who, NULL}, NULL, &page));
    return page;
}

static json_t *page_of(const struct desk *d, const struct account *who)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    return page_of_days(d, &days, who);
}

static const json_t *find_with(const json_t *list, const char *member, const char *text)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        if (strcmp(json_member_str(json_array_get(list, i), member), text) == 0)
            return json_array_get(list, i);
    return NULL;
}

/* As a person would who fills in no more than he must. */
static void send_form(struct desk *d, const json_t *act)
{
    DEFER(json_unref) json_t *said = json_deep_copy(json_object_get(act, "with"));
    const json_t             *field;
    size_t                    i;
    json_array_foreach(json_object_get(act, "fields"), i, field) {
        const char *key = json_member_str(field, "key");
        json_t     *value = json_object_get(field, "known");
        if (json_is_true(json_object_get(field, "optional")) && value == NULL) continue;
        if (value == NULL) value = json_array_get(json_object_get(field, "choices"), 0);
        if (json_object_set(said, key, value) == 0) continue;
        json_object_set_new(said, key,
                            json_string(strcmp(key, "until") == 0 ? "2027-01-04" : d->today));
    }
    if (desk_send(d, &d->officer, enter_manual_loan_event, said, SCAN) != GZ_OK)
        fail_msg("%s: %s", json_member_str(act, "key"), d->why);
}

static void play_row(struct desk *d, const char *code)
{
    DEFER(json_unref) json_t *page = page_of(d, &d->officer), *before = desk_row(d, code);
    const json_t             *row = find_with(json_object_get(page, "rows"), "code", code);
    const json_t             *act = find_with(json_object_get(row, "acts"), "event", "enter");
    if (act == NULL) fail_msg("%s: no %s", code, row == NULL ? "row" : "act");
    send_form(d, act);
    DEFER(json_unref) json_t *after = desk_row(d, code);
    if (json_equal(before, after)) fail_msg("%s stays", code);
}

static void each_duty_of_a_suit_is_ended_by_its_act(void **state)
{
    /* The row, and what begins it. */
    static const char *const steps[][3] = {
        {"guarantor_limitation"},
        {"limitation"},
        {"claims", "bankruptcy", ",'party':'周建'"},
        {"sue", "preserved", ",'thing':'存款','kind':'deposit'"},
        {"renew"},
        {"supplement", "supplement_due", ",'until':'2026-03-19'"},
        {"refusal", "refused", ""},
        {"accept", "supplemented", ""},
        {"fee", "fee_due", ""},
        {"service"},
        {"answer"},
        {"jurisdiction"},
        {"jurisdiction_appeal", "jurisdiction_ruled", ",'party':'林晓岚'"},
        {"proof", "proof_due", ",'until':'2026-04-20'"},
        {"hearing", "hearing", ",'until':'2026-04-21','time':'09:00'"},
        {"trial"},
        {"judgment"},
        {"appeal"},
        {"appeal_answer", "appeal_served", ",'party':'周建'"},
        {"appeal_trial", "appeal_accepted", ""},
        {"refund", "effective", ",'until':'2026-05-30'"},
        {"enforce"},
        {"retrial"},
        {"slow"}};
    struct desk d = desk_open(state, "2026-03-01");
    char        today[DATE_TEXT_SIZE];
    record_notice(d.loan, "2025-01-06", "催收函", "已签收", ",'party.name':'周建'");
    for (size_t i = 0; i < COUNT_OF(steps); i++) {
        const int64_t day = date_to_days((struct date){2026, 3, 1}) + 2 * (int64_t)i;
        d.today = date_encode(date_of_days(day), today);
        if (steps[i][1] != NULL) desk_enter(&d, steps[i][1], d.today, steps[i][2]);
        d.today = date_encode(date_of_days(day + 1), today);
        play_row(&d, steps[i][0]);
    }
}

static void a_guarantee_is_held_by_the_suit_that_is_entered(void **state)
{
    struct desk d = desk_open(state, "2026-03-02");
    play_row(&d, "guarantee");
    DEFER(json_unref) json_t *page = page_of(&d, &d.officer);
    char                     *text = json_dumps(page, 0);
    assert_null(strstr(text, ZHOU));
    assert_null(strstr(text, LIN));
    free(text);
}

static void assert_acts(const struct desk *d, const struct account *who, const char *code,
                        const char *keys)
{
    DEFER(json_unref) json_t  *page = page_of(d, who);
    DEFER(buf_fini) struct buf said = {0};
    const json_t              *act, *row = find_with(json_object_get(page, "rows"), "code", code);
    size_t                     i;
    json_array_foreach(json_object_get(row, "acts"), i, act)
        assert_ok(buf_addf(&said, "%s ", json_member_str(act, "key")));
    assert_ok(buf_add_byte(&said, 0));
    assert_string_equal((const char *)said.p, keys);
}

static void each_is_offered_what_he_may_do(void **state)
{
    struct desk d = desk_open(state, "2026-01-06");
    assert_acts(&d, &d.officer, "limitation", "letter promised waive ");
    assert_acts(&d, &d.reviewer, "limitation", "promised ");
    desk_enter(&d, "filed", "2026-01-05", "");
    assert_acts(&d, &d.officer, "guarantee", "letter served ");
    assert_acts(&d, &d.officer, "accept", "accepted supplement_due ");
    d.today = "2026-01-20";
    assert_acts(&d, &d.officer, "accept", "accepted supplement_due asked ");
    desk_enter(&d, "served", "2026-01-19", ",'party':'周建'");
    assert_acts(&d, &d.officer, "limitation", "letter served ");
    desk_enter(&d, "served", "2026-01-19", ",'party':'林晓岚'");
    assert_acts(&d, &d.officer, "limitation", "letter ");
}

static bool is_asked(const struct desk *d, const char *words)
{
    DEFER(json_unref) json_t *page = page_of(d, &d->officer);
    return strstr(json_member_str(json_array_get(json_object_get(page, "asks"), 0), "says"),
                  words) != NULL;
}

static json_t *after_withdrawal(const struct desk *d)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    json_t                                          *after = NULL;
    assert_ok(deadlines_if_withdrawn_json(&days, d->suit, &after));
    return after;
}

static enum gz_err check_withdrawal(const struct desk *d)
{
    DEFER(json_unref) json_t       *settings = json_object();
    DEFER(buf_fini) struct buf      why = {0};
    const struct litigation_context l = {
        .bank = &d->loan.b->f.bank, .db = d->loan.b->f.db, .settings = settings};
    struct suit s = {.matter_id = id_of_loan(d->loan)};
    (void)snprintf(s.reference, sizeof s.reference, "%s", d->suit);
    return suit_check_withdrawal_allowed(&l, &s, &why);
}

static void a_suit_whose_end_is_unknown_asks_for_it(void **state)
{
    struct desk d = desk_open(state, "2026-07-01");
    desk_enter(&d, "filed", "2026-01-05", "");
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(&d);
    loan_history_get_or_add_suit(days.history, d.suit)->is_end_unknown = true;
    DEFER(json_unref) json_t *page = page_of_days(&d, &days, &d.officer);
    const json_t *acts = json_object_get(json_array_get(json_object_get(page, "asks"), 0), "acts");
    send_form(&d, find_with(acts, "key", "effective"));
    DEFER(json_unref) json_t *row = desk_row(&d, "enforce");
    assert_string_equal(json_member_str(row, "from"), "2026-07-01");
}

static void a_withdrawal_is_seen_beforehand(void **state)
{
    struct desk d = desk_open(state, "2026-07-01");
    desk_enter(&d, "filed", "2026-05-06", "");
    desk_enter(&d, "preserved", "2026-05-07", ",'thing':'存款','kind':'存款'");
    desk_enter(&d, "jurisdiction_ruled", "2026-05-20", ",'party':'周建'");
    desk_enter(&d, "appealed", "2026-05-21", ",'party':'周建'");
    DEFER(json_unref) json_t *after = after_withdrawal(&d);
    const json_t *guarantee = find_with(json_object_get(after, "rows"), "code", "guarantee");
    assert_string_equal(json_member_str(guarantee, "state"), "over");
    assert_null(json_object_get(after, "stop"));
    assert_ok(check_withdrawal(&d));
    assert_non_null(strstr(json_member_str(after, "says"), "解除"));
    assert_false(is_asked(&d, "解除"));
    desk_enter(&d, "withdrawn", "2026-07-01", "");
    assert_true(is_asked(&d, "解除"));
    desk_enter(&d, "released", "2026-07-01", ",'thing':'存款'");
    assert_false(is_asked(&d, "解除"));
}

static void a_judgment_leaves_no_silence(void **state)
{
    struct desk d = desk_open(state, "2026-07-01");
    desk_enter(&d, "filed", "2026-01-05", "");
    assert_false(is_asked(&d, "生效"));
    desk_enter(&d, "decided", "2026-05-06", "");
    desk_enter(&d, "decision_served", "2026-05-08", ",'party':'bank'");
    assert_true(is_asked(&d, "生效"));
    desk_enter(&d, "appealed", "2026-05-11", ",'party':'周建'");
    DEFER(json_unref) json_t *after = after_withdrawal(&d);
    assert_non_null(strstr(json_member_str(after, "stop"), "第336条"));
    assert_err(check_withdrawal(&d), GZ_CONFLICT);
    desk_enter(&d, "effective", "2026-06-30", "");
    assert_false(is_asked(&d, "生效"));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(each_duty_of_a_suit_is_ended_by_its_act),
        INSTALLED_TEST(a_guarantee_is_held_by_the_suit_that_is_entered),
        INSTALLED_TEST(each_is_offered_what_he_may_do),
        INSTALLED_TEST(a_suit_whose_end_is_unknown_asks_for_it),
        INSTALLED_TEST(a_withdrawal_is_seen_beforehand),
        INSTALLED_TEST(a_judgment_leaves_no_silence),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
