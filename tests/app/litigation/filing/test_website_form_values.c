/* A suit as a court's site asks for it: every party with what the site wants, texts within its
 * limit, and all that is missing told at once. */
#include "app/litigation/filing/website_form_values.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "host/json_ref.h"

static const char *folder;

static json_t *load_suit(const char *name)
{
    char path[1000];
    (void)snprintf(path, sizeof path, "%s/papers/%s.json", folder, name);
    json_t *suit = json_load_file(path, 0, NULL);
    assert_non_null(suit);
    return suit;
}

static enum gz_err make_application(const json_t *suit, json_t **out, struct buf *why)
{
    DEFER(parsed_suit_free) struct parsed_suit *s = NULL;
    char                                       *text = json_dumps(suit, JSON_COMPACT);
    const enum gz_err                           read = suit_parse(bytes_str(text), &s);
    assert_ok(read);
    const enum gz_err e = website_form_values_make(s, out, why);
    free(text);
    return e;
}

static void assert_member(const json_t *object, const char *member, const char *wanted)
{
    const char *found = json_string_value(json_object_get(object, member));
    if (found == NULL || strcmp(found, wanted) != 0)
        fail_msg("%s: %s, not %s", member, found == NULL ? "nothing" : found, wanted);
}

static json_t *defendant(const json_t *suit, size_t i)
{
    return json_array_get(json_object_get(suit, "defendants"), i);
}

static void only_consent_is_consent_to_electronic_service(void **)
{
    static const char *const rows[][2] = {
        {NULL, "同意"}, {"是", "同意"}, {"否", "不同意"}, {"未表态", "不同意"}};
    DEFER(json_unref) json_t *suit = load_suit("firm-accelerated");
    json_t *service = json_object_get(json_object_get(suit, "plaintiff"), "service");
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(json_unref) json_t  *a = NULL;
        DEFER(buf_fini) struct buf why = {0};
        if (rows[i][0] != NULL) json_object_set_new(service, "e_service", json_string(rows[i][0]));
        assert_ok(make_application(suit, &a, &why));
        assert_member(a, "电子送达", rows[i][1]);
    }
}

static void parties_are_as_sites_want_them(void **)
{
    DEFER(json_unref) json_t  *suit = load_suit("firm-accelerated");
    DEFER(json_unref) json_t  *a = NULL;
    DEFER(buf_fini) struct buf why = {0};
    json_t                    *person = defendant(suit, 1);
    json_object_set_new(person, "name", json_string("高文𠮷 (David)"));
    json_object_set_new(person, "people", json_string("仡佬"));
    json_object_set_new(person, "address", json_string("云汀市青棠区迎宾路8号院3号楼"));
    const enum gz_err e = make_application(suit, &a, &why);
    if (e != GZ_OK) fail_msg("%.*s", (int)why.n, (const char *)why.p);
    const json_t *parties = json_object_get(a, "被告");
    const json_t *firm = json_array_get(parties, 0), *other = json_array_get(parties, 1);
    assert_int_equal(json_array_size(parties), 3);
    assert_member(firm, "当事人类型", "法人");
    assert_null(json_object_get(firm, "民族"));
    assert_null(json_object_get(firm, "生僻字"));
    assert_member(other, "当事人类型", "自然人");
    assert_member(other, "被告名称", "高文𠮷（David）");
    assert_member(other, "生僻字", "是");
    assert_member(other, "民族", "仡佬族|其他");
    assert_member(other, "被告住所", "山东省云汀市青棠区迎宾路8号院3号楼");
    assert_non_null(
        strstr(json_string_value(json_object_get(a, "被告名单")), "、高文𠮷（David）、"));
    assert_member(a, "代理人电话", "15410000012");
    assert_member(a, "标的额", "826257.22");
}

static void a_city_may_be_called_as_its_province(void **)
{
    static const char *const addresses[][2] = {
        {"吉林市昌邑区甲街1号院3号楼", "吉林省吉林市昌邑区甲街1号院3号楼"},
        {"吉林长春市甲街1号院3号楼", "吉林省长春市甲街1号院3号楼"},
    };
    for (size_t i = 0; i < COUNT_OF(addresses); i++) {
        DEFER(json_unref) json_t  *suit = load_suit("firm-accelerated");
        DEFER(json_unref) json_t  *a = NULL;
        DEFER(buf_fini) struct buf why = {0};
        json_object_set_new(defendant(suit, 1), "address", json_string(addresses[i][0]));
        assert_ok(make_application(suit, &a, &why));
        assert_member(json_array_get(json_object_get(a, "被告"), 1), "被告住所", addresses[i][1]);
    }
}

/* The court's messages must not go to the head's phone; then the next agent is named. */
static void the_agent_has_a_phone_of_his_own(void **)
{
    DEFER(json_unref) json_t  *suit = load_suit("firm-accelerated");
    DEFER(json_unref) json_t  *a = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const json_t              *plaintiff = json_object_get(suit, "plaintiff");
    json_t                    *agents = json_object_get(plaintiff, "agents");
    const json_t              *phone = json_object_get(json_object_get(plaintiff, "head"), "phone");
    json_object_set_new(json_array_get(agents, 0), "phone", json_copy((json_t *)(uintptr_t)phone));
    if (json_array_size(agents) > 1) {
        assert_ok(make_application(suit, &a, &why));
        const char *next = json_string_value(json_object_get(json_array_get(agents, 1), "phone"));
        assert_member(a, "代理人电话", next);
        json_array_remove(agents, 1);
    }
    assert_err(make_application(suit, &a, &why), GZ_CONFLICT);
    assert_non_null(memmem(why.p, why.n, "代理人", strlen("代理人")));
}

static void all_that_is_missing_is_told_at_once(void **)
{
    DEFER(json_unref) json_t  *suit = load_suit("firm-accelerated");
    DEFER(json_unref) json_t  *a = NULL;
    DEFER(buf_fini) struct buf why = {0};
    json_object_set_new(defendant(suit, 1), "phone", json_string("0531-88880000"));
    json_object_set_new(defendant(suit, 2), "address", json_string("幸福小区3号楼2单元101室"));
    assert_err(make_application(suit, &a, &why), GZ_CONFLICT);
    assert_null(a);
    assert_non_null(memmem(why.p, why.n, "手机号码", strlen("手机号码")));
    assert_non_null(memmem(why.p, why.n, "未写明省份", strlen("未写明省份")));
}

/* The shorter wording keeps every sum and rate. */
static void long_claims_are_said_shorter(void **)
{
    DEFER(json_unref) json_t  *suit = load_suit("firm-accelerated");
    DEFER(json_unref) json_t  *a = NULL, *before = NULL;
    DEFER(buf_fini) struct buf why = {0};
    char                       long_name[1000] = "";
    assert_ok(make_application(suit, &before, &why));
    for (size_t i = 0; i < 300; i++) memcpy(long_name + i * strlen("长"), "长", sizeof "长");
    json_object_set_new(defendant(suit, 0), "name", json_string(long_name));
    const enum gz_err e = make_application(suit, &a, &why);
    if (e != GZ_OK) fail_msg("%.*s", (int)why.n, (const char *)why.p);
    const char *claims = json_string_value(json_object_get(a, "诉讼请求"));
    assert_non_null(
        strstr(json_string_value(json_object_get(before, "诉讼请求")), "判令被告高文博"));
    assert_null(strstr(claims, "判令被告高文博")); /* it is the other wording */
    assert_non_null(strstr(claims, "连带清偿责任"));
    assert_non_null(strstr(claims, "年利率"));
    assert_non_null(strstr(claims, "诉讼费用"));
}

int main(int argc, char **argv)
{
    if (argc != 2) return 2;
    folder = argv[1];
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parties_are_as_sites_want_them),
        cmocka_unit_test(only_consent_is_consent_to_electronic_service),
        cmocka_unit_test(a_city_may_be_called_as_its_province),
        cmocka_unit_test(the_agent_has_a_phone_of_his_own),
        cmocka_unit_test(all_that_is_missing_is_told_at_once),
        cmocka_unit_test(long_claims_are_said_shorter),
    };
    RUN_TESTS(tests);
}
