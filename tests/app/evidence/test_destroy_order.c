/* Orders to destroy: what editors of Windows make of the file, what a wrong one is told, and that
 * one person's signature counts once. */
#include "app/evidence/destroy_order.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "check.h"
#include "host/signer.h"

#define ORDER                                                                                      \
    "{\"type\":\"guzheng/destroy-order/v1\",\"organisation\":\"b\",\"matter\":\"m\","              \
    "\"reason\":\"期满\",\"ground\":\"第四十七条\",\"retention_until\":\"2026-01-31\","            \
    "\"no_legal_hold\":true,\"no_open_grievance\":true}\n"

/* The order with one text in place of another: taken, or what it is told begins with. */
static void expect(const char *from, const char *to, const char *want)
{
    static uint8_t             memory[4 * DESTROY_ORDER_MAX];
    DEFER(buf_fini) struct buf text = {0};
    struct arena               arena = {.p = memory, .cap = sizeof memory};
    struct destroy_order       order;
    const char                *why = "", *at = strstr(ORDER, from);
    assert_non_null(at);
    assert_ok(buf_addf(&text, "%.*s%s%s", (int)(at - ORDER), ORDER, to, at + strlen(from)));
    const enum gz_err e = destroy_order_decode(buf_bytes(&text), &arena, &order, &why);
    if ((e == GZ_OK) != (want[0] == 0) || strncmp(why, want, strlen(want)) != 0)
        fail_msg("%s: %s", to, why);
}

static void the_member_is_told(void **)
{
    expect("m", "m", "");
    expect("2026-01-31", "2026/1/31", "retention_until 须");
    expect("2026-01-31", "2026-02-30", "retention_until 须");
    expect("true", "\"true\"", "no_legal_hold 须");
    expect("order/v1", "order/v2", "type 须");
    expect("\"reason\":\"期满\",", "", "指令缺少 reason");
    expect("期满", "\u3000", "须写明销毁理由");
    expect("第四十七条", " \u2003", "须写明销毁理由");
    expect("\"matter\":\"m\",", "", "指令缺少 matter");
    expect("\"matter\":\"m\"", "\"matter\":\"m\",\"record\":\"r\"", "matter 与 record");
    expect("\"reason\"", "\"raeson\"", "指令不是一个完整的 JSON 对象，或有未知");
    expect("}", "", "指令不是一个完整的 JSON 对象");
}

static void as_windows_saves_it(void **)
{
    DEFER(buf_fini) struct buf out = {0};
    const char                *why = "";
    assert_ok(
        destroy_order_clean(BYTES_LIT("\xef\xbb\xbf{}\r\n\r\n\xe2\x80\x94 a b\r\n"), &out, &why));
    assert_true(bytes_eq(buf_bytes(&out), BYTES_LIT("{}\n\n\xe2\x80\x94 a b\n")));
    assert_err(destroy_order_clean(BYTES_LIT("{\"reason\":\"\xb1\xa3\xb4\xe6\"}"), &out, &why),
               GZ_MALFORMED);
    assert_non_null(strstr(why, "GBK"));
}

/* --- signatures ------------------------------------------------------------------------------- */

static struct signer *make_signer(const char *path, const char *name, struct key *key)
{
    struct signer *s;
    if (access(path, F_OK) != 0)
        assert_ok(signer_create(path, SUITE_GM, KEY_OPERATOR, bytes_str(name), key));
    assert_ok(signer_open(path, SUITE_GM, KEY_OPERATOR, bytes_str(name), &s));
    *key = *signer_key(s);
    return s;
}

static void one_person_signs_once(void **)
{
    char                       folder[] = "/tmp/guzheng-order-XXXXXX", a[64], b[64];
    struct key                 keys[4];
    DEFER(buf_fini) struct buf wire = {0}, names = {0};
    struct note                note;
    const char                *why;
    assert_non_null(mkdtemp(folder));
    (void)snprintf(a, sizeof a, "%s/a.pem", folder);
    (void)snprintf(b, sizeof b, "%s/b.pem", folder);
    struct signer *signers[4] = {
        make_signer(a, "op.a", &keys[0]), make_signer(a, "op.x", &keys[1]), /* one key, two names */
        make_signer(b, "op.a", &keys[2]), make_signer(b, "op.b", &keys[3])};
    assert_ok(buf_addf(&wire, "%s\n", ORDER));
    for (size_t i = 0; i < 3; i++) assert_ok(signer_sign_note(signers[i], bytes_str(ORDER), &wire));
    assert_ok(note_decode(buf_bytes(&wire), &note));
    assert_err(destroy_order_verify(&note, keys, 2, &names, &why), GZ_DENIED);
    assert_err(destroy_order_verify(&note, (struct key[]){keys[0], keys[2]}, 2, &names, &why),
               GZ_DENIED);
    wire.n = 0;
    assert_ok(buf_addf(&wire, "%s\n", ORDER));
    assert_ok(signer_sign_note(signers[0], bytes_str(ORDER), &wire));
    assert_ok(note_decode(buf_bytes(&wire), &note));
    for (size_t i = 0; i < 4; i++)
        assert_int_equal(destroy_order_has_signed(&note, &keys[i]), i < 3);
    for (size_t i = 0; i < 4; i++) signer_free(&signers[i]);
    (void)unlink(a);
    (void)unlink(b);
    (void)rmdir(folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_member_is_told),
        cmocka_unit_test(as_windows_saves_it),
        cmocka_unit_test(one_person_signs_once),
    };
    RUN_TESTS(tests);
}
