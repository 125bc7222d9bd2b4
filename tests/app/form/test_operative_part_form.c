/* An operative part survives its file and its form, and the form names every wrong field. */
#include "app/form/operative_part_form.h"

#include "app/court/quoted_json.h"
#include "app/operative_part_json.h"
#include "check.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define SUMS                                                                                       \
    "'type':'guzheng/operative/v1','case_number':'（2026）鲁9902民初1234号',"                      \
    "'principal':'300000.00','interest':'3697.50','penalty':'5002.50','compound':'78.04',"         \
    "'costs':'0.00','counted_until':'2026-09-30','other':'','compared':true,"                      \
    "'fee':{'total':'2965.84','defendants':'2965.84','direct':false},"
#define FIRST_EXAMPLE                                                                              \
    "{" SUMS "'judgment':'ab','day_base':360,'days':10,'liable':[{'party':2,'part':'debtor'},"     \
    "{'party':3,'part':'none'}],'accrues':[{'on':'principal','base':'300000.00','rate':'6.525'},"  \
    "{'on':'interest','base':'3697.50','rate':'6.525'}]}"
#define SEVERAL_RATES                                                                              \
    "{" SUMS "'damages':'100.00','day_base':365,"                                                  \
    "'accrues_until':'2027-06-30','bases':[{'on':'2026-11-15','amount':'320000.00'}],"             \
    "'liable':[{'party':2,'part':'debtor'},{'party':3,'part':'general','max_principal':'9.00'}],"  \
    "'accrues':[{'on':'principal','base':'100000.00','rate':'5.28525'},"                           \
    "{'on':'principal','base':'200000.00','rate':'18.25','rate_text':'日利率万分之五'},"           \
    "{'on':'interest','base':'3697.50','rate_text':'LPR的1.5倍'}]}"
#define SETTLEMENT                                                                                 \
    "{" SUMS "'kind':'settlement','day_base':360,'accrues':[],'on_default':'all_due',"             \
    "'instalments':[{'on':'2027-01-20','amount':'8778.04'},{'on':'2027-02-24','amount':"           \
    "'300000.00'}],'delay':false,'late_sum':'500.00','late_rate':'年利率12%',"                     \
    "'late_from':'2026-10-01','liable':[{'party':2,'part':'debtor'},"                              \
    "{'party':3,'part':'joint','max':'50000.00'}]}"

static struct operative_part_form form_of(enum decision_document_kind paper, const json_t *known)
{
    static struct operative_part_form_defendant defendants[] = {{2, "甲", "", LIABLE_UNNAMED},
                                                                {3, "乙", "", LIABLE_UNNAMED}};
    static const struct form_field              fees[] = {
        {"fee_total", "诉讼费", .type = TYPED_MONEY},
        {"fee", "被告负担", .type = TYPED_MONEY},
        {"fee_to_bank", "付给原告", TYPED_MONEY, .may_be_zero = true},
        {0}};
    return (struct operative_part_form){paper,
                                        20804 /* 2026-12-17 */,
                                        360,
                                        .fee_fields = fees,
                                        .initial_values = known,
                                        .defendants = {defendants, COUNT_OF(defendants)}};
}

/* What a page sends if nobody changes the form. */
static json_t *unchanged_answers(const struct operative_part *p)
{
    DEFER(form_fini) struct form     form = {0};
    DEFER(json_unref) json_t        *known = operative_part_form_answers(p);
    const struct operative_part_form f = form_of(p->document_kind, known);
    json_t                          *answers = json_object();
    operative_part_form_declare_fields(&form, &f);
    JSON_EACH(field, form.fields)
        json_object_set(answers, json_member_str(field, "key"), json_object_get(field, "known"));
    return answers;
}

static void a_part_comes_back_from_its_file_and_its_form(void **)
{
    static const char *const files[] = {FIRST_EXAMPLE, SEVERAL_RATES, SETTLEMENT};
    for (size_t i = 0; i < COUNT_OF(files); i++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        DEFER(buf_fini) struct buf          why = {0};
        DEFER(json_unref) json_t           *file = read_quoted(files[i]);
        struct operative_part               p;
        assert_ok(operative_part_from_json(file, &pool, &p));
        DEFER(json_unref) json_t        *answers = unchanged_answers(&p);
        DEFER(form_fini) struct form     form = {.body = answers};
        const struct operative_part_form f = form_of(p.document_kind, NULL);
        operative_part_form_declare_fields(&form, &f);
        struct operative_part read = operative_part_form_read(&form, &f, &pool);
        if (form_finish_and_report_errors(&form, &why) != GZ_OK)
            fail_msg("%.*s", (int)why.n, (const char *)why.p);
        read.case_number = p.case_number;
        read.pdf_hash = p.pdf_hash;
        read.is_compared = true;
        DEFER(json_unref) json_t *again = operative_part_to_json(&read);
        DEFER(json_unref) json_t *first = operative_part_to_json(&p);
        assert_string_equal(json_member_str(first, "type"), "guzheng/operative/v4");
        if (!json_equal(again, first)) fail_msg("%s", json_dumps(again, 0));
    }
}

static void a_file_that_cannot_be_read_whole_is_refused(void **)
{
    static const char *const changes[] = {
        "{'principal':300000}",
        "{'counted_until':'2026-02-30'}",
        "{'day_base':364}",
        "{'days':-1}",
        "{'kind':'order'}",
        "{'accrues_until':'soon'}",
        "{'accrues':[{'on':'penalty','base':'1.00','rate':'1'}]}",
        "{'accrues':[{'on':'principal','base':'1.00','rate':'1','rate_text':'年利率2%'}]}",
        "{'fee':{'total':'1.00','defendants':'2.00','direct':true}}",
        "{'liable':[{'party':2,'part':'heir'}]}",
        "{'liable':[{'party':2,'part':'joint','max':'much'}]}",
        "{'liable':[{'party':2,'part':'joint'},{'party':2,'part':'none'}]}",
        "{'type':'guzheng/operative/v5'}"};
    for (size_t i = 0; i < COUNT_OF(changes); i++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        DEFER(json_unref) json_t           *file = read_quoted(FIRST_EXAMPLE);
        struct operative_part               p;
        assert_int_equal(json_object_update_new(file, read_quoted(changes[i])), 0);
        if (operative_part_from_json(file, &pool, &p) !=
            (i + 1 == COUNT_OF(changes) ? GZ_MISMATCH : GZ_MALFORMED))
            fail_msg("%s", changes[i]);
    }
}

static void assert_wrong_fields(const char *file, const char *typed, const char *keys)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(buf_fini) struct buf          wrong = {0};
    DEFER(json_unref) json_t           *json = read_quoted(file);
    struct operative_part               p;
    const char                         *key;
    json_t                             *sentence;
    assert_ok(operative_part_from_json(json, &pool, &p));
    DEFER(json_unref) json_t *answers = unchanged_answers(&p);
    assert_int_equal(json_object_update_new(answers, read_quoted(typed)), 0);
    DEFER(form_fini) struct form     form = {.body = answers};
    const struct operative_part_form f = form_of(p.document_kind, NULL);
    operative_part_form_declare_fields(&form, &f);
    (void)operative_part_form_read(&form, &f, &pool);
    json_object_foreach(form.errors, key, sentence) assert_ok(buf_add_all(&wrong, key, " "));
    assert_ok(buf_add_byte(&wrong, 0));
    assert_string_equal((const char *)wrong.p, keys);
}

static void every_wrong_field_is_named_at_once(void **)
{
    assert_wrong_fields(FIRST_EXAMPLE,
                        "{'penalty':'-1','liable.3':'','fee':'3000','counted_until':'2026-12-18',"
                        "'periods':'利息 合同 合同 27%'}",
                        "penalty liable.3 fee counted_until periods ");
    assert_wrong_fields(FIRST_EXAMPLE, "{'periods':'本金 合同 300000 6%\\n本金 合同 1 4%'}",
                        "periods ");
    assert_wrong_fields(FIRST_EXAMPLE, "{'periods':'本金 合同 1 LPR\\n本金 合同 1 五年期LPR'}", "");
    assert_wrong_fields(FIRST_EXAMPLE, "{'runs':'不再计息'}", "periods ");
    assert_wrong_fields(SETTLEMENT, "{'on_default':'','costs':'1','delay':'照计'}",
                        "delay instalments on_default ");
    assert_wrong_fields(SETTLEMENT, "{'costs':'x'}", "costs ");
}

static void the_consequence_of_a_default_is_required_only_of_several_instalments(void **)
{
    DEFER(form_fini) struct form     form = {0};
    const struct operative_part_form f = form_of(DECIDED_BY_SETTLEMENT, NULL);
    DEFER(json_unref) json_t        *when = read_quoted("{'key':'instalments','is':[]}");
    size_t                           found = 0;
    operative_part_form_declare_fields(&form, &f);
    JSON_EACH(field, form.fields)
        found += json_member_is(field, "key", "on_default") &&
                 json_equal(json_object_get(field, "when"), when);
    assert_int_equal(found, 1);
    assert_wrong_fields(SETTLEMENT, "{'instalments':'','on_default':''}", "");
    assert_wrong_fields(SETTLEMENT, "{'on_default':''}", "on_default ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_part_comes_back_from_its_file_and_its_form),
        cmocka_unit_test(a_file_that_cannot_be_read_whole_is_refused),
        cmocka_unit_test(every_wrong_field_is_named_at_once),
        cmocka_unit_test(the_consequence_of_a_default_is_required_only_of_several_instalments),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
