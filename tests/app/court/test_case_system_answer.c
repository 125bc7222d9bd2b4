/* What the platform makes of the case system's answers to a lookup of the receipt ID "ours". */
#include "app/court/case_system/case_system_answer.h"
#include "check.h"
#include "host/json_ref.h"

#define DATA(text) "{'code':200,'data':" text "}"

static const struct answer_example {
    int         status;
    const char *body;
    enum gz_err result;
    unsigned    own_n;
    bool        is_partial;
} examples[] = {
    {200, DATA("[{'id':'ours'}]"), GZ_OK, 1, false},
    {201, DATA("{'id':'OURS'}"), GZ_OK, 1, false},
    {200, DATA("[{'id':'other'},{'id':null},7]"), GZ_OK, 0, true},
    {200, DATA("{'total':1,'list':[{'id':'other'}]}"), GZ_OK, 0, false},
    {200, DATA("{'total':'2','records':[{'id':'other'},{'id':'other'}]}"), GZ_OK, 0, true},
    {200, DATA("{'id':'ours','total':0,'list':null}"), GZ_OK, 0, false},
    {200, DATA("[{'id':'ours','name':'\xe5\xbc \\u0000'}]"), GZ_OK, 1, false},
    {200, DATA("null,'trace':{'id':1}"), GZ_OK, 0, false},
    {200, "{'code':200}", GZ_OK, 0, false},
    {200, "{'code':200,'total':1,'rows':[{'id':'ours'}]}", GZ_OK, 1, false},
    {200, DATA("null,'cases':[{'id':'ours'}]"), .result = GZ_MALFORMED},
    {200, DATA("{'total':1,'list':[]}"), .result = GZ_MALFORMED},
    {200, DATA("{'exists':true}"), .result = GZ_MALFORMED},
    {200, DATA("'ours'"), .result = GZ_MALFORMED},
    {200, "{'code':'200','data':[]}", .result = GZ_MALFORMED},
    {200, "<html>", .result = GZ_MALFORMED},
    {204, "", .result = GZ_MALFORMED},
    {200, "{'code':4001,'data':[]}", .result = GZ_DENIED},
    {302, "", .result = GZ_DENIED},
    {404, DATA("[]"), .result = GZ_DENIED},
    {408, "", .result = GZ_BUSY},
    {429, "", .result = GZ_BUSY},
    {503, DATA("[]"), .result = GZ_BUSY},
};

static void each_answer_proves_only_what_it_says(void **)
{
    DEFER(json_unref) json_t *mapping =
        json_pack("{s:{s:s, s:s, s:i}, s:{s:s}}", "answer", "code", "code", "data", "data", "done",
                  200, "fields", "ref", "id");
    const struct case_system_config s = {.mapping = mapping};
    for (const struct answer_example *x = examples; x < examples + COUNT_OF(examples); x++) {
        DEFER(http_answer_fini) struct http_answer           a = {.status = x->status};
        DEFER(case_system_rows_fini) struct case_system_rows rows = {0};
        DEFER(json_unref) json_t                            *body = NULL;
        DEFER(buf_fini) struct buf                           why = {0};
        for (const char *c = x->body; *c != 0; c++)
            assert_ok(buf_add_byte(&a.body, *c == '\'' ? '"' : (uint8_t)*c));
        enum gz_err e = case_system_answer_read(&s, &a, &body, &why);
        if (e == GZ_OK) e = case_system_answer_add_rows(&s, body, "ref", &rows, &why);
        case_system_answer_keep_own(&s, "ref", "ours", &rows);
        if (e != x->result || json_array_size(rows.all) != x->own_n ||
            (e == GZ_OK ? rows.is_partial != x->is_partial : why.n == 0))
            fail_msg("%d %s", x->status, x->body);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_answer_proves_only_what_it_says)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
