/* What the page holds goes before the file, for what it names and nothing else. */
#include "app/litigation/settings/change_suit_settings.h"

#include "app/installed_fixture.h"
#include "app/litigation/settings_shelf.h"
#include "app/people/known_branches.h"
#include "host/json_member.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "store/people/bank_identity.h"

/* JSON with ' for ". */
static json_t *json_of(const char *quoted)
{
    char text[1024];
    (void)snprintf(text, sizeof text, "%s", quoted);
    for (char *c = text; *c != 0; c++)
        if (*c == '\'') *c = '"';
    json_t *value = json_loads(text, 0, NULL);
    assert_non_null(value);
    return value;
}

struct desk {
    struct litigation_context l;
    json_t                   *file;
    struct buf                why;
};

static void desk_fini(struct desk *d)
{
    settings_shelf_close(&d->l.settings_store);
    json_decref(d->file);
    buf_fini(&d->why);
}

/* Again: as after a new start. */
static void open_desk(struct desk *d, struct installed_bank *b)
{
    if (d->file == NULL)
        d->file = json_of("{'branches':[{'lender':'甲分行','sub_branch':'一支行','court':'一法院'},"
                          "{'court':'总法院','terms':{'day_base':'365'}}]}");
    settings_shelf_close(&d->l.settings_store);
    d->l = (struct litigation_context){.bank = &b->f.bank, .db = b->f.db};
    assert_ok(settings_shelf_open(d->l.bank, d->l.db, d->file, &d->l.settings_store));
    d->l.settings = settings_shelf_now(d->l.settings_store);
}

/* values may say "seen" and "all" too. */
static enum gz_err save_form(struct desk *d, const char *unit, const char *form, const char *values)
{
    const struct account      who = {.name = "feng", .person = "冯志强"};
    DEFER(json_unref) json_t *said = json_of(values);
    DEFER(json_unref) json_t *names =
        json_pack("{s:s, s:s}", "lender", "甲分行", "sub_branch", unit);
    const json_t                        *seen = json_object_get(said, "seen");
    const struct settings_change_request c = {&who,
                                              setting_form_named(form),
                                              names,
                                              json_is_true(json_object_get(said, "all")),
                                              seen == NULL ? settings_version_number(d->l.settings)
                                                           : (size_t)json_integer_value(seen),
                                              said,
                                              BYTES_LIT("换了"),
                                              clock_now(),
                                              .licence = {0}};
    d->why.n = 0;
    const enum gz_err e = settings_apply_change(&d->l, &c, &d->why);
    assert_ok(buf_add_byte(&d->why, 0));
    d->l.settings = settings_shelf_now(d->l.settings_store);
    return e;
}

static const char *value_of(const struct desk *d, const char *lender, const char *unit,
                            const char *path)
{
    DEFER(json_unref) json_t *names = json_pack("{s:s, s:s}", "lender", lender, "sub_branch", unit);

    const char *text = json_string_value(
        json_path_get(settings_find_matching_row(d->l.settings, "branches", names), path));
    return text == NULL ? "" : text;
}

#define COURT(name) "'court':'" name "','form':'2025-07','mediation':'否'"

static void a_change_holds_for_what_it_names_also_after_a_start(void **state)
{
    DEFER(desk_fini) struct desk d = {0};
    open_desk(&d, *state);
    assert_ok(save_form(&d, "二支行", "court", "{" COURT("二法院") "}"));
    assert_ok(save_form(&d, "二支行", "terms", "{'terms/grace_days':'3','all':true}"));
    open_desk(&d, *state);
    assert_string_equal(value_of(&d, "甲分行", "一支行", "court"), "一法院");
    assert_string_equal(value_of(&d, "甲分行", "二支行", "court"), "二法院");
    assert_string_equal(value_of(&d, "甲分行", "三支行", "court"), "总法院");
    assert_string_equal(value_of(&d, "甲分行", "一支行", "terms/grace_days"), "3");
    assert_string_equal(value_of(&d, "甲分行", "三支行", "terms/grace_days"), "3");
    assert_string_equal(value_of(&d, "甲分行", "三支行", "terms/day_base"), "");
    assert_string_equal(value_of(&d, "乙分行", "二支行", "terms/day_base"), "365");
    assert_string_equal(value_of(&d, "乙分行", "二支行", "terms/grace_days"), "");
    assert_string_equal(json_member_str(settings_last_change(d.l.settings), "by"), "冯志强");
}

static void wrong_values_are_told_together_and_nothing_is_kept(void **state)
{
    DEFER(desk_fini) struct desk d = {0};
    open_desk(&d, *state);
    assert_err(save_form(&d, "一支行", "agents",
                         "{'plaintiff/agents/1/name':'薛|华','plaintiff/agents/1/phone':'1540',"
                         "'plaintiff/agents/1/id_number':'379999198504110642'}"),
               GZ_MALFORMED);
    static const char *const told[] = {"“代理人二姓名”含有无法打印的", "“代理人二单位”未填写",
                                       "“代理人二电话”请填写 11 位", "“代理人二身份证号”"};
    for (size_t i = 0; i < COUNT_OF(told); i++)
        assert_non_null(strstr((const char *)d.why.p, told[i]));
    assert_null(strstr((const char *)d.why.p, "代理人一"));
    assert_err(save_form(&d, "一支行", "court", "{" COURT("青棠") "}"), GZ_MALFORMED);
    assert_err(save_form(&d, "一支行", "terms", "{'terms/grace_days':'三天'}"), GZ_MALFORMED);
    assert_err(save_form(&d, "一支行", "terms", "{'terms/day_base':'366'}"), GZ_MALFORMED);
    assert_int_equal(settings_version_number(d.l.settings), 0);
}

static void nobody_overwrites_what_he_has_not_seen(void **state)
{
    DEFER(desk_fini) struct desk d = {0};
    open_desk(&d, *state);
    assert_ok(save_form(&d, "一支行", "court", "{" COURT("新法院") "}"));
    assert_err(save_form(&d, "一支行", "court", "{" COURT("新法院") "}"), GZ_MALFORMED);
    assert_err(save_form(&d, "一支行", "court", "{'seen':0," COURT("别的法院") "}"), GZ_CONFLICT);
    assert_ok(save_form(&d, "一支行", "terms", "{'seen':0,'terms/day_base':'360'}"));
    assert_err(save_form(&d, "二支行", "court", "{'seen':0,'all':true," COURT("总法院") "}"),
               GZ_CONFLICT);
    assert_ok(save_form(&d, "二支行", "court", "{'all':true," COURT("总法院") "}"));
    const json_t *rows = json_object_get(settings_last_change(d.l.settings), "rows");
    const json_t *last = json_array_get(rows, json_array_size(rows) - 1);
    assert_string_equal(json_member_str(last, "what"), "一支行：受诉法院");
    assert_string_equal(json_member_str(last, "before"), "新法院");
}

/* The house that he has signed in at comes from the file, and may be misspelt there. */
static void the_house_of_the_loans_changes_whatever_the_file_says(void **)
{
    DEFER(json_unref) json_t *none = json_array();
    DEFER(json_unref) json_t *places =
        json_of("[{'for':{'lender':'某行甲分行'}},{'for':{'template_id':'T'}}]");
    struct permission_request p = {
        .role = ROLE_REVIEWER, .unit = "甲分行", .head_branch = BYTES_LIT("某行假分行")};
    assert_true(settings_user_may_change(&p, places, json_path_get(places, "0/for")));
    assert_true(settings_user_may_change(&p, places, json_path_get(places, "1/for")));
    (void)snprintf(p.unit, sizeof p.unit, "一支行");
    assert_false(settings_user_may_change(&p, places, json_path_get(places, "0/for")));
    assert_false(settings_user_may_change(&p, places, json_path_get(places, "1/for")));
    assert_true(settings_user_may_change(&p, none, NULL));
    p.role = ROLE_OFFICER;
    assert_false(settings_user_may_change(&p, none, NULL));
}

/* The general row of the bank, not one lender's. */
static enum gz_err save_general_court(struct desk *d, const char *values)
{
    DEFER(json_unref) json_t            *said = json_of(values), *names = json_object();
    const struct settings_change_request c = {.who = &(struct account){.name = "feng"},
                                              .form = setting_form_named("court"),
                                              .scope_names = names,
                                              .seen_version =
                                                  settings_version_number(d->l.settings),
                                              .values = said,
                                              .reason = BYTES_LIT("换了"),
                                              .now = clock_now()};
    const enum gz_err                    e = settings_apply_change(&d->l, &c, &d->why);
    d->l.settings = settings_shelf_now(d->l.settings_store);
    return e;
}

static void a_sub_branch_follows_the_bank_until_it_has_its_own_value(void **state)
{
    DEFER(desk_fini) struct desk d = {0};
    open_desk(&d, *state);
    assert_ok(save_form(&d, "二支行", "terms", "{'terms/grace_days':'3'}"));
    assert_ok(save_general_court(&d, "{" COURT("新法院") "}"));
    open_desk(&d, *state);
    assert_string_equal(value_of(&d, "甲分行", "一支行", "court"), "一法院");
    assert_string_equal(value_of(&d, "甲分行", "二支行", "court"), "新法院");
    assert_string_equal(value_of(&d, "乙分行", "三支行", "court"), "新法院");
}

static void a_loan_without_a_lender_is_the_banks_own(void **state)
{
    DEFER(desk_fini) struct desk d = {0};
    d.file = json_of("{'bank':[{'name':'乙分行'}],'branches':[{'lender':'甲分行','court':'甲法院'},"
                     "{'lender':'乙分行','court':'乙法院'}]}");
    open_desk(&d, *state);
    assert_string_equal(value_of(&d, "", "一支行", "court"), "乙法院");
    assert_string_equal(value_of(&d, "丙分行", "一支行", "court"), "");
}

static bool is_head_office(const char *unit)
{
    struct account who = {.role = ROLE_OFFICER};
    (void)snprintf(who.branch, sizeof who.branch, "%s", unit);
    return account_build_permission_request(&who, ACT_SUIT_READ).is_branch_wide;
}

static void a_new_name_on_the_page_changes_nobodys_access(void **state)
{
    DEFER(desk_fini) struct desk d = {0};
    DEFER(json_unref) json_t    *said = json_of("{'name':'新名银行'}"), *names = json_object();
    const struct account         who = {.role = ROLE_REVIEWER, .branch = "旧名银行"};
    d.file = json_of("{'bank':[{'name':'旧名银行'}]}");
    open_desk(&d, *state);
    const struct settings_change_request c = {&who, setting_form_named("bank"), names,
                                              .values = said, .reason = BYTES_LIT("更名")};
    assert_ok(settings_apply_change(&d.l, &c, &d.why));
    assert_string_equal(bank_identity_now().name, "新名银行");
    assert_true(is_head_office("旧名银行"));
    assert_false(is_head_office("新名银行") || is_head_office("一支行"));
}

static void a_sub_branch_is_found_with_its_lender(void **state)
{
    struct installed_bank                           *b = *state;
    DEFER(known_branches_fini) struct known_branches u = {0};
    struct loan_branch                               found;
    DEFER(json_unref) json_t                        *settings =
        json_of("{'bank':[{'name':'某行'}],'branches':[{'sub_branch':'一支行(新)'},"
                "{'lender':'甲分行','sub_branch':'二支行'},"
                "{'lender':'乙分行','sub_branch':'二支行'},"
                "{'lender':'乙分行','sub_branch':'三支行'}]}");
    assert_ok(known_branches_init(&u, BYTES_LIT("某行")));
    assert_ok(known_branches_read(&u, b->f.db, settings));
    assert_ok(known_branches_find(&u, BYTES_LIT("一 支行（新）"), &found));
    assert_string_equal(found.sub_branch, "一支行(新)");
    assert_string_equal(found.lender, "某行");
    assert_false(known_branches_is_in_contracts_or_config(&u, BYTES_LIT("一支行（新）")));
    assert_ok(known_branches_find(&u, BYTES_LIT("三支行"), &found));
    assert_string_equal(found.lender, "乙分行");
    assert_err(known_branches_find(&u, BYTES_LIT("二支行"), &found), GZ_CONFLICT);
    assert_err(known_branches_find(&u, BYTES_LIT("四支行"), &found), GZ_MISSING);
    assert_err(known_branches_find(&u, BYTES_LIT(" "), &found), GZ_MISSING);
    assert_int_equal(json_array_size(u.form_options), 4);
}

static void what_holds_for_all_lenders_is_not_one_lenders_to_change(void **)
{
    DEFER(json_unref) json_t       *general = json_object();
    DEFER(json_unref) json_t       *places = json_of("[{'for':{'lender':'某行甲分行'},'loans':1},"
                                                     "{'for':{'lender':'某行乙分行'},'loans':0}]");
    const struct permission_request p = {.role = ROLE_REVIEWER, .unit = "甲分行"};
    assert_true(settings_user_may_change(&p, places, general));
    assert_ok(json_path_set(json_array_get(places, 1), "loans", json_integer(1)));
    assert_false(settings_user_may_change(&p, places, general));
}

static void a_sub_branch_cannot_name_the_bank_of_other_sub_branches(void **)
{
    DEFER(json_unref) json_t *general = json_object();
    DEFER(json_unref) json_t *places =
        json_of("[{'for':{'lender':'','sub_branch':'一支行'},'loans':1}]");
    struct permission_request p = {.role = ROLE_REVIEWER, .unit = "二支行"};
    bank_identity_set(BYTES_LIT(""), BYTES_LIT(""), BYTES_LIT(""));
    assert_false(settings_user_may_change(&p, places, general));
    (void)snprintf(p.unit, sizeof p.unit, "一支行");
    assert_true(settings_user_may_change(&p, places, general));
    (void)snprintf(p.unit, sizeof p.unit, "甲分行");
    assert_true(settings_user_may_change(&p, places, general));
}

static void a_removed_sub_branch_takes_only_its_own_rows(void **state)
{
    DEFER(desk_fini) struct desk d = {0};
    DEFER(json_unref) json_t    *names = json_of("{'lender':'甲分行','sub_branch':'一支行'}");
    const struct settings_change_request c = {&(struct account){.name = "feng"},
                                              .scope_names = names, .reason = BYTES_LIT("误加")};
    d.file = json_of("{'branches':[{'lender':'甲分行','sub_branch':'一支行','court':'一法院'},"
                     "{'lender':'乙分行','sub_branch':'一支行','court':'乙法院'},"
                     "{'lender':'甲分行','court':'甲法院'}]}");
    open_desk(&d, *state);
    assert_ok(settings_remove_branch(&d.l, &c, &d.why));
    open_desk(&d, *state);
    assert_string_equal(value_of(&d, "甲分行", "一支行", "court"), "甲法院");
    assert_string_equal(value_of(&d, "乙分行", "一支行", "court"), "乙法院");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_change_holds_for_what_it_names_also_after_a_start),
        INSTALLED_TEST(wrong_values_are_told_together_and_nothing_is_kept),
        INSTALLED_TEST(nobody_overwrites_what_he_has_not_seen),
        cmocka_unit_test(the_house_of_the_loans_changes_whatever_the_file_says),
        cmocka_unit_test(what_holds_for_all_lenders_is_not_one_lenders_to_change),
        cmocka_unit_test(a_sub_branch_cannot_name_the_bank_of_other_sub_branches),
        INSTALLED_TEST(a_removed_sub_branch_takes_only_its_own_rows),
        INSTALLED_TEST(a_sub_branch_follows_the_bank_until_it_has_its_own_value),
        INSTALLED_TEST(a_loan_without_a_lender_is_the_banks_own),
        INSTALLED_TEST(a_new_name_on_the_page_changes_nobodys_access),
        INSTALLED_TEST(a_sub_branch_is_found_with_its_lender),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
