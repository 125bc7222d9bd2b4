/* What a robot tells of a suit that it has handed in on a court's site. */
#include "app/litigation/filing/apply_website_robot_report.h"

#include "app/litigation/filing/filing_state_label.h"
#include "host/json_ref.h"
#include "never_says.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"
#include "store/store_fixture.h"

/* A suit that a robot has done its task for. */
static void add_filed(struct filing *f, struct robot_task *t, struct website_filing_row *site)
{
    struct account a = {
        .name = "a", .role = ROLE_OFFICER, .person = "x", .branch = "x", .password = "x"};
    struct suit   s = {.reference = "S", .state = SUIT_APPROVED, .version = 1, .drafted_ms = 5};
    struct matter m;
    add_matter(1, &m);
    assert_ok(account_add(db, &a));
    s.matter_id = f->matter_id = t->matter_id = m.id;
    s.drafted_by = f->filed_by = a.id;
    assert_ok(suit_add(db, &s));
    f->suit_id = s.id;
    assert_ok(buf_add_str(&f->sealed, "sealed"));
    assert_ok(filing_add(db, f));
    assert_ok(robot_task_add(db, t));
    *site = (struct website_filing_row){.filing_id = f->id, .website = "网站", .task_id = t->id};
    assert_ok(website_filing_put(db, site));
}

static enum gz_err join_todo(void *ctx, const struct filing_todo *t)
{
    return buf_addf(ctx, "%s %.*s\n", filing_staff_task_name(t->task), (int)t->detail.n,
                    (const char *)t->detail.p);
}

static enum gz_err join_receipt(void *ctx, const char *receipt)
{
    return buf_addf(ctx, "%s ", receipt);
}

/* once: what the robot says of it; then the tasks for people, and what other suits are told that
 * the site has besides. Returns what staff read as its state. */
static const char *tells(const char *once, const char *todo, const char *others)
{
    DEFER(filing_fini) struct filing f = {
        .reference = "S", .kind = "first_instance", .context.state = FILING_SENT};
    DEFER(robot_task_fini) struct robot_task t = {.script_name = "court-filing",
                                                  .state = ROBOT_DONE};
    DEFER(json_unref) json_t                *said =
        json_pack("{s:{s:{s:s}}}", "result", "values", "收件编号", "A1");
    DEFER(buf_fini) struct buf told = {0}, known = {0};
    struct website_filing_row  site;
    json_t                    *list = json_loads(once, 0, NULL);
    assert_int_equal(json_object_set_new(json_object_get(said, "result"), "once", list), 0);
    assert_ok(db_begin(db));
    add_filed(&f, &t, &site);
    const struct website_robot_task_report news = {&t, said, {1800000000, 0}, 1000};
    assert_ok(website_robot_report_apply(db, &news, &site));
    assert_string_equal(site.receipt_number, "A1");
    assert_ok(filing_todo_list(db, f.id, join_todo, &told));
    assert_ok(
        list_website_receipts_of_duplicate_filings(db, BYTES_LIT("网站"), join_receipt, &known));
    assert_ok(buf_add_byte(&told, 0));
    assert_ok(buf_add_byte(&known, 0));
    DEFER(filing_fini) struct filing stored = {0};
    const char                      *label;
    assert_ok(filing_get_by_id(db, f.id, &stored));
    assert_ok(filing_display_state(db, &stored, &label));
    struct db *open = db;
    db_rollback(&open);
    if (todo[0] == 0) assert_string_equal((const char *)told.p, "");
    else assert_non_null(strstr((const char *)told.p, todo));
    assert_string_equal((const char *)known.p, others);
    return label;
}

static void one_that_is_there_once_needs_nobody(void **)
{
    assert_string_equal(tells("[{\"proof\":\"收件编号\",\"number\":\"A1\",\"others\":[]}]", "", ""),
                        "法院已收件");
    /* A robot that has not looked into the site's list. */
    NEVER_SAYS("法院已收件", assert_string_not_equal(tells("[]", "", ""), "法院已收件"));
}

static void a_double_is_a_task_with_both_numbers(void **)
{
    const char *label = tells("[{\"proof\":\"收件编号\",\"number\":\"A1\",\"others\":[\"A2\"]}]",
                              "请登录网站撤回 A2，保留 A1", "A2 ");
    /* The site's list shows the suit twice. */
    NEVER_SAYS("法院已收件", assert_string_not_equal(label, "法院已收件"));
}

static void what_was_not_looked_at_is_no_success(void **)
{
    tells("[{\"proof\":\"收件编号\",\"number\":\"A1\",\"others\":[],\"unchecked\":\"网站出错\"}]",
          "unchecked ", "");
}

static void a_long_number_in_a_remark_is_no_date(void **)
{
    char day[DATE_TEXT_SIZE];
    assert_true(find_date_in_clerk_remark("借期3年，请于2026年12月27日前补正", day));
    assert_string_equal(day, "2026-12-27");
    /* Each of these numbers is a part of that date modulo 2³². */
    assert_false(find_date_in_clerk_remark("4294969322年12月27日", day));
    assert_false(find_date_in_clerk_remark("2026年4294967308月27日", day));
    assert_false(find_date_in_clerk_remark("2026年12月4294967323日", day));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_long_number_in_a_remark_is_no_date),
                                       STORE_TEST(one_that_is_there_once_needs_nobody),
                                       STORE_TEST(a_double_is_a_task_with_both_numbers),
                                       STORE_TEST(what_was_not_looked_at_is_no_success)};
    RUN_TESTS(tests);
}
