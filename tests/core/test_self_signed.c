/* The policy and the certificates of a bank alone, before and after a court has joined. */
#include "base/buf.h"
#include "check.h"
#include "core/self_signed.h"
#include "core/verify.h"
#include "core/wording.h"
#include "guzheng/verify.h"
#include "log_maker.h"

enum { ROOM = 4 * 1024 * 1024, CHECKPOINT_CHECK = 5, TIMES_CHECK = 6 };

#define ORIGIN "guzheng/test"
#define NAME   "云川农村商业银行 股份有限公司"
#define NOON_S UINT64_C(1772712000)

static struct maker bank, next_bank, court, stranger;
static uint8_t      room[ROOM], policy_room[ROOM];
static struct buf   policy_text, entry, certificate;

/* Appends the text, with the key of the bank for '%', its next key for '&', the court's for '$'. */
static void add_with_keys(const char *text, struct buf *out)
{
    for (; *text != 0; text++) {
        if (*text == '%') assert_ok(key_encode(&bank.key, out));
        else if (*text == '&') assert_ok(key_encode(&next_bank.key, out));
        else if (*text == '$') assert_ok(key_encode(&court.key, out));
        else assert_ok(buf_add_byte(out, (uint8_t)*text));
    }
}

static void use_policy(const char *text)
{
    policy_text.n = 0;
    add_with_keys(text, &policy_text);
}

/* Returns why the policy is unusable, or NULL. */
static const char *decode_policy(struct policy_history *out)
{
    struct arena a = {.p = policy_room, .cap = ROOM};
    const char  *why = NULL;
    return policy_history_decode(buf_bytes(&policy_text), &a, out, &why) == GZ_OK ? NULL : why;
}

static struct hash leaf_of_entry(void)
{
    uint8_t      logged[ENTRY_ORG_MAX + 1 + HASH_SIZE];
    const size_t n =
        entry_log_bytes(BYTES_LIT("ycbank"), hash_of(SUITE_INTL, buf_bytes(&entry)), logged);
    return merkle_leaf(SUITE_INTL, (struct bytes){logged, n});
}

/* How a checkpoint of the one entry, or of that entry twice, is signed. A time of 0 omits a line.
 */
struct signing {
    uint64_t      size;
    struct maker *log, *dater;
    uint64_t      stated, cosigned;
    bool          dates_as_witness; /* The dated line signs a cosignature's bytes. */
};

static void add_dated_line(const struct signing *s, struct bytes text, struct buf *lines)
{
    DEFER(buf_fini) struct buf message = {0};
    uint8_t                    blob[COSIGNATURE_BLOB_SIZE];
    assert_ok((s->dates_as_witness ? cosignature_message : self_signed_message)(s->stated, text,
                                                                                &message));
    write_be64(blob, s->stated);
    maker_sign(s->dater == NULL ? s->log : s->dater, buf_bytes(&message), blob + 8);
    assert_ok(
        note_add_line(BYTES_LIT(SELF_SIGNED_LINE_NAME), s->log->key.id, BYTES_OF(blob), lines));
}

static void make_note(const struct signing *s, struct buf *note)
{
    DEFER(buf_fini) struct buf lines = {0};
    const struct hash          leaf = leaf_of_entry();
    struct note                split;
    maker_checkpoint(s->log, ORIGIN, s->size,
                     s->size == 1 ? leaf : merkle_node(SUITE_INTL, leaf, leaf), note);
    assert_ok(note_decode(buf_bytes(note), &split));
    if (s->stated != 0) add_dated_line(s, split.text, &lines);
    if (s->cosigned != 0) maker_cosign(&court, split.text, s->cosigned, &lines);
    assert_ok(buf_add(note, buf_bytes(&lines)));
}

static struct verify_report verify_certificate_signed_as(struct signing s)
{
    DEFER(buf_fini) struct buf   note = {0}, proof = {0};
    struct merkle_path           path = {.n = s.size - 1, .path = {leaf_of_entry()}};
    static struct policy_history history;
    struct verify_report         r;
    struct arena                 a = {.p = room, .cap = ROOM};
    assert_null(decode_policy(&history));
    make_note(&s, &note);
    assert_ok(proof_encode(0, &path, buf_bytes(&note), &proof));
    const struct certificate c = {
        .suite = SUITE_INTL, .entry = buf_bytes(&entry), .proof = buf_bytes(&proof)};
    certificate.n = 0;
    assert_ok(certificate_encode(&c, &a, &certificate));
    a.n = 0;
    assert_ok(verify_certificate(buf_bytes(&certificate), &history, NULL, 0, &a, &r));
    return r;
}

/* The first version ends after one entry. The texts are inside JSON strings. */
static void use_history(const char *first, struct signing closing, const char *closed,
                        const char *second)
{
    DEFER(buf_fini) struct buf note = {0};
    make_note(&closing, &note);
    use_policy("{\"type\":\"guzheng/policy-history/v1\",\"origin\":\"" ORIGIN "\",\"versions\":["
               "{\"version\":1,\"from_size\":0,\"to_size\":1,\"policy\":\"");
    add_with_keys(first, &policy_text);
    assert_ok(buf_addf(&policy_text, "\",\"closed\":\"%s\",\"closing\":\"", closed));
    for (size_t i = 0; i < note.n; i++)
        assert_ok(note.p[i] == '\n' ? buf_add_str(&policy_text, "\\n")
                                    : buf_add_byte(&policy_text, note.p[i]));
    assert_ok(buf_add_str(&policy_text, "\"},{\"version\":2,\"from_size\":1,\"to_size\":null,"
                                        "\"closing\":null,\"closed\":null,\"policy\":\""));
    add_with_keys(second, &policy_text);
    assert_ok(buf_add_str(&policy_text, "\"}]}"));
}

static void let_court_join(const char *closed)
{
    use_history("log %\\nself " NAME, (struct signing){1, &bank, .stated = NOON_S}, closed,
                "log &\\nwitness c $\\nquorum c");
}

static void expect_self_signed(struct verify_report r)
{
    assert_int_equal(r.result, VERIFY_INCOMPLETE);
    assert_true(verify_lacks_only_witness(&r));
    assert_int_equal(verify_stated_time(&r), NOON_S);
    assert_int_equal(verify_witnessed_time(&r), 0);
    assert_int_equal(r.proven_time, 0);
    assert_string_equal(wording_reason(LANG_ZH, verify_detail(&r, CHECKPOINT_CHECK)),
                        SELF_SIGNED_LABEL);
    assert_true(bytes_eq(policy_self_signer(r.version->policy), BYTES_LIT(NAME)));
}

static void expect_failure(unsigned check, struct verify_report r)
{
    assert_int_equal(r.result, VERIFY_INVALID);
    assert_int_equal(r.check, check);
    assert_int_equal(verify_stated_time(&r), 0);
    assert_false(verify_lacks_only_witness(&r));
}

static void a_self_line_stands_with_one_log_only(void **)
{
    static const char *const unusable[] = {"log %\nself\n",
                                           "self a\n",
                                           "log %\nself a\nself b\n",
                                           "log %\nlog &\nself a\n",
                                           "log %\nself a\nwitness c $\n",
                                           "log %\nwitness c $\nquorum c\nself a\n",
                                           "log %\nself a\nquorum self\n"};
    struct policy_history    h;
    for (size_t i = 0; i < COUNT_OF(unusable); i++) {
        use_policy(unusable[i]);
        assert_non_null(decode_policy(&h));
    }
    use_policy("log %\nself ");
    for (size_t i = 0; i <= SELF_SIGNER_NAME_MAX; i++) assert_ok(buf_add_byte(&policy_text, 'a'));
    assert_non_null(decode_policy(&h));
    use_policy("log %\nwitness self $\nquorum self\n");
    assert_null(decode_policy(&h));
    assert_false(policy_is_self_signed(h.versions[0].policy));
}

static void the_banks_signature_is_a_statement_and_proves_no_time(void **)
{
    use_policy("log %\nself \t" NAME " \n");
    expect_self_signed(verify_certificate_signed_as((struct signing){1, &bank, .stated = NOON_S}));
    expect_self_signed(verify_certificate_signed_as(
        (struct signing){1, &bank, .stated = NOON_S, .cosigned = NOON_S}));
    expect_failure(CHECKPOINT_CHECK,
                   verify_certificate_signed_as((struct signing){1, &bank, .cosigned = NOON_S}));
    expect_failure(CHECKPOINT_CHECK,
                   verify_certificate_signed_as((struct signing){1, &stranger, .stated = NOON_S}));
    expect_failure(CHECKPOINT_CHECK, verify_certificate_signed_as(
                                         (struct signing){1, &bank, &stranger, .stated = NOON_S}));
    expect_failure(CHECKPOINT_CHECK, verify_certificate_signed_as((struct signing){
                                         1, &bank, .stated = NOON_S, .dates_as_witness = true}));
    expect_failure(TIMES_CHECK, verify_certificate_signed_as(
                                    (struct signing){1, &bank, .stated = NOON_S - 301}));
}

static void the_library_reports_no_time_and_no_witness(void **)
{
    const struct gz_policy *policy = NULL;
    const struct gz_report *r = NULL;
    const char             *why = NULL;
    use_policy("log %\nself " NAME);
    (void)verify_certificate_signed_as((struct signing){1, &bank, .stated = NOON_S});
    assert_ok(gz_policy_read((struct gz_bytes){policy_text.p, policy_text.n},
                             (struct gz_memory){policy_room, ROOM}, &policy, &why));
    const struct gz_input input = {.certificate = {certificate.p, certificate.n}};
    assert_ok(gz_verify(policy, &input, (struct gz_memory){room, ROOM}, &r));
    assert_int_equal(r->result, GZ_RESULT_INCOMPLETE);
    assert_int_equal(r->quorum_time + r->proven_time + r->witnesses_n, 0);
}

static void an_old_certificate_stays_self_signed_when_a_court_joins(void **)
{
    let_court_join("rotated");
    expect_self_signed(verify_certificate_signed_as((struct signing){1, &bank, .stated = NOON_S}));
    expect_self_signed(verify_certificate_signed_as(
        (struct signing){1, &bank, .stated = NOON_S, .cosigned = NOON_S}));
    const struct verify_report anew = verify_certificate_signed_as(
        (struct signing){2, &next_bank, .stated = NOON_S, .cosigned = NOON_S + 86400});
    assert_int_equal(anew.result, VERIFY_VALID);
    assert_int_equal(anew.proven_time, NOON_S + 86400);
    assert_int_equal(verify_stated_time(&anew), 0);
}

static void the_bank_alone_signs_nothing_after_a_court_has_joined(void **)
{
    struct policy_history h;
    let_court_join("rotated");
    expect_failure(CHECKPOINT_CHECK,
                   verify_certificate_signed_as((struct signing){2, &bank, .stated = NOON_S}));
    expect_failure(CHECKPOINT_CHECK,
                   verify_certificate_signed_as((struct signing){2, &next_bank, .stated = NOON_S}));
    use_history("log %\\nwitness c $\\nquorum c", (struct signing){1, &bank, .cosigned = NOON_S},
                "rotated", "log &\\nself " NAME);
    assert_string_equal(decode_policy(&h), "a self-signed version follows one with witnesses");
}

static void a_stolen_key_is_not_even_the_banks_statement(void **)
{
    let_court_join("compromised");
    const struct verify_report r =
        verify_certificate_signed_as((struct signing){1, &bank, .stated = NOON_S});
    assert_int_equal(r.result, VERIFY_INCOMPLETE);
    assert_int_equal(r.proven_time, 0);
    assert_false(verify_lacks_only_witness(&r));
}

static int make_keys_and_entry(void **)
{
    const struct hash  digest = {{1}};
    const struct entry e = {.suite = SUITE_INTL,
                            .id = BYTES_LIT("019cbb9d-b1c0-7391-aae7-71e61abd724c"),
                            .org = BYTES_LIT("ycbank"),
                            .kind = BYTES_LIT("loan.contract"),
                            .matter = BYTES_LIT("0hdkgVizl3uBDAAP27pu8g"),
                            .seq = 1,
                            .recorded_at_text = BYTES_LIT("2026-03-05T12:00:00.000Z"),
                            .digests_n = 1,
                            .digests = &digest};
    struct arena       a = {.p = room, .cap = ROOM};
    maker_init(&bank, KEY_LOG, ORIGIN, 1);
    maker_init(&next_bank, KEY_LOG, ORIGIN, 2);
    maker_init(&stranger, KEY_LOG, ORIGIN, 3);
    maker_init(&court, KEY_WITNESS, "court", 4);
    return entry_encode(&e, &a, &entry) != GZ_OK;
}

static int free_keys_and_entry(void **)
{
    struct maker *const makers[] = {&bank, &next_bank, &stranger, &court};
    for (size_t i = 0; i < COUNT_OF(makers); i++) maker_fini(makers[i]);
    buf_fini(&policy_text);
    buf_fini(&entry);
    buf_fini(&certificate);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_self_line_stands_with_one_log_only),
        cmocka_unit_test(the_banks_signature_is_a_statement_and_proves_no_time),
        cmocka_unit_test(the_library_reports_no_time_and_no_witness),
        cmocka_unit_test(an_old_certificate_stays_self_signed_when_a_court_joins),
        cmocka_unit_test(the_bank_alone_signs_nothing_after_a_court_has_joined),
        cmocka_unit_test(a_stolen_key_is_not_even_the_banks_statement),
    };
    return cmocka_run_group_tests(tests, make_keys_and_entry, free_keys_and_entry);
}
