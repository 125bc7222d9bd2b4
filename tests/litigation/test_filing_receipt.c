/* The example of the courts' filing interface, and each byte of it that is another. */
#include "litigation/filing_receipt.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/text.h"
#include "check.h"
#include "host/signer.h"

static const char example[] =
    "guzheng/filing-receipt/v1\n"
    "guzheng/shandong\n"
    "court-example\n"
    "鲁9999\n"
    "bank-example\n"
    "HT-2026-0001\n"
    "4f2eec790df27165d2c1a03a74507c18414e1d49921b359b8ecae98456d330a7\n"
    "2026-12-21T09:30:00.123+08:00\n"
    "2026-12-21T10:30:00.123+08:00\n"
    "0197c2f0-0000-7000-8000-000000000001\n"
    "\n"
    "— court-example YfEe6HQKqLtzxhzfNyQYs+RUisXzvqkH9nUpAUIFPEn8Wg2z3lSIRwXg9u4p/VtCPS2x+VlTdnV75O"
    "GTzLixP3glxDY=\n";
static const char vkey[] =
    "court-example+61f11ee8+/3NtMi1zbTMvcmVjZWlwdC92MQAEryUsdDXNFpAgN5grlxkxQ+roj+DOqa930lI8oMe4K5V"
    "hTYm5WGYH6pa3O+yrl4Zk0BApCqwtDH5sWLHE9P610Q==";
/* The first line of the interface's example batch, whose SM3 the receipt names. */
static const char line[] =
    "{\"reference\":\"HT-2026-0001\",\"kind\":\"first_instance\",\"court\":\"鲁9999\",\"batch\":\""
    "2026-12-21 第一批\",\"cause\":\"金融借款合同纠纷\",\"amount\":\"530978.61\",\"subject\":[\"JJ-2024-0001"
    "\"],\"participants\":[{\"role\":\"plaintiff\",\"type\":\"organisation\",\"name\":\"示例银行示例区支行"
    "\",\"id_number\":\"91379999MA00000016\",\"address\":\"示例区一路1号\",\"phone\":\"0000-0000001\","
    "\"elements\":{\"representative\":\"示例甲\"}},{\"role\":\"agent\",\"type\":\"person\",\"name\":"
    "\"示例乙\",\"id_number\":\"379999198501010012\",\"phone\":\"0000-0000002\",\"elements\":{\"powe"
    "rs\":\"一般授权\"}},{\"role\":\"defendant\",\"type\":\"organisation\",\"name\":\"示例商店\",\"id_num"
    "ber\":\"92379999MA00000026\",\"address\":\"示例区二路2号\",\"phone\":\"0000-0000003\",\"elements\""
    ":{\"representative\":\"示例丙\"}}],\"elements\":{\"principal\":\"500000.00\",\"interest\":\"229"
    "78.61\",\"interest_until\":\"2024-12-30\",\"costs\":\"8000.00\",\"contract_number\":\"HT-202"
    "4-0001\"},\"documents\":[{\"slot\":\"complaint\",\"name\":\"01_起诉状.pdf\",\"sm3\":\"61c1588ca"
    "8d5492ac836a339a21d9f903b11cea0ddcfd93aa862857f3815ee0f\"},{\"slot\":\"identity\",\"name\":"
    "\"02_营业执照.pdf\",\"sm3\":\"54ea4b8504eaa0e95d069aa64af3a8cca034c23ace56f7edb18cb9d8b96290dc\""
    "}],\"evidence\":[{\"number\":1,\"name\":\"小微快贷借款合同\",\"source\":\"本行信贷系统，签订时生成\",\"proves\":"
    "\"借款关系与约定利率\",\"sm3\":\"b4465e2bbd1958bf783e1f96d439ab35113334ab80d5e2f49661d67f7e602500\","
    "\"certificate\":\"228fd4ef4a7b0997fa1a2c2e1ca3634b022ecef548437c277c7bbccf18f0d443\"}]}";

static struct key key;

static int begin(void **)
{
    assert_ok(key_decode(bytes_str(vkey), &key));
    return 0;
}

static struct expected_filing_receipt as_filed(void)
{
    return (struct expected_filing_receipt){.chain_name = BYTES_LIT("guzheng/shandong"),
                                            .court = BYTES_LIT("court-example"),
                                            .court_code = BYTES_LIT("鲁9999"),
                                            .filer = BYTES_LIT("bank-example"),
                                            .reference = BYTES_LIT("HT-2026-0001"),
                                            .filing_json = BYTES_LIT(line),
                                            .keys = &key,
                                            .keys_n = 1};
}

static void the_example_is_right_and_encodes_to_itself(void **)
{
    DEFER(buf_fini) struct buf           text = {0};
    const struct expected_filing_receipt filed = as_filed();
    struct filing_receipt                r = {0};
    const char                          *why = NULL;
    assert_ok(filing_receipt_check(BYTES_LIT(example), &filed, &r, &why));
    assert_int_equal(r.received_at.s, 1797816600);
    assert_int_equal(time_diff_ms(r.publish_by, r.received_at),
                     FILING_RECEIPT_PUBLISH_WITHIN_S * 1000);
    assert_ok(filing_receipt_encode(&r, &text));
    assert_true(bytes_starts(BYTES_LIT(example), buf_bytes(&text)));
    assert_memory_equal(example + text.n, "\n—", 4);
}

static void no_other_byte_is_taken(void **)
{
    const struct expected_filing_receipt filed = as_filed();
    for (size_t i = 0; i < sizeof example - 1; i++) {
        uint8_t               wire[sizeof example - 1];
        struct filing_receipt r = {0};
        const char           *why = NULL;
        memcpy(wire, example, sizeof wire);
        wire[i] ^= 1;
        const enum gz_err e = filing_receipt_check(BYTES_OF(wire), &filed, &r, &why);
        assert_true(e == GZ_MALFORMED || e == GZ_MISMATCH);
        assert_non_null(why);
        assert_null(r.chain_name.p);
    }
}

/* Rightly signed, but not for this filing. */
static void it_is_for_this_filing_alone(void **)
{
    struct expected_filing_receipt tries[7];
    struct filing_receipt          r;
    const char                    *why;
    struct key                     other = key;
    for (size_t i = 0; i < COUNT_OF(tries); i++) tries[i] = as_filed();
    tries[0].chain_name = BYTES_LIT("guzheng/other");
    tries[1].court = BYTES_LIT("court-other");
    tries[2].court_code = BYTES_LIT("鲁9902");
    tries[3].filer = BYTES_LIT("bank-other");
    tries[4].reference = BYTES_LIT("HT-2026-0002");
    tries[5].filing_json.n--;
    tries[6].keys_n = 0;
    for (size_t i = 0; i < COUNT_OF(tries); i++)
        assert_err(filing_receipt_check(BYTES_LIT(example), &tries[i], &r, &why), GZ_MISMATCH);
    struct expected_filing_receipt filed = as_filed();
    other.purpose = KEY_SUBMISSION; /* the right key in another office */
    filed.keys = &other;
    assert_err(filing_receipt_check(BYTES_LIT(example), &filed, &r, &why), GZ_MISMATCH);
}

/* As a court does it. */
static void what_a_court_signs_is_taken(void **)
{
    char                       path[] = "/tmp/filing_receipt_XXXXXX";
    DEFER(buf_fini) struct buf note = {0}, signature = {0};
    struct signer             *signer = NULL;
    struct filing_receipt      r = {.chain_name = BYTES_LIT("guzheng/demo-intl"),
                                    .court = BYTES_LIT("court.lx"),
                                    .court_code = BYTES_LIT("鲁9999"),
                                    .filer = BYTES_LIT("ccb.sd"),
                                    .reference = BYTES_LIT("A"),
                                    .filing_sm3 = hash_of(SUITE_GM, BYTES_LIT("{}")),
                                    .received_at = {1797816600, 0},
                                    .publish_by = {1797820200, 0},
                                    .evidence_number =
                                        BYTES_LIT("0197c2f0-0000-7000-8000-000000000001")};
    struct key                 fresh;
    const char                *why;
    (void)close(mkstemp(path));
    (void)unlink(path);
    assert_ok(signer_create(path, SUITE_INTL, KEY_RECEIPT, r.court, &fresh));
    assert_ok(signer_open(path, SUITE_INTL, KEY_RECEIPT, r.court, &signer));
    (void)unlink(path);
    assert_ok(filing_receipt_encode(&r, &note));
    assert_ok(signer_sign_note(signer, buf_bytes(&note), &signature));
    assert_ok(buf_add_byte(&note, '\n'));
    assert_ok(buf_add(&note, buf_bytes(&signature)));
    const struct expected_filing_receipt filed = {
        r.chain_name, r.court, r.court_code, r.filer, r.reference, BYTES_LIT("{}"), &fresh, 1};
    assert_ok(filing_receipt_check(buf_bytes(&note), &filed, &r, &why));
    signer_free(&signer);
}

static void no_value_makes_another_line(void **)
{
    DEFER(buf_fini) struct buf           text = {0};
    const struct expected_filing_receipt filed = as_filed();
    struct filing_receipt                good, r;
    const char                          *why;
    const struct bytes wrong[] = {BYTES_LIT(""), BYTES_LIT("a\nb"), BYTES_LIT("a b"),
                                  BYTES_LIT("a\r")};
    assert_ok(filing_receipt_check(BYTES_LIT(example), &filed, &good, &why));
    for (size_t i = 0; i < COUNT_OF(wrong); i++) {
        r = good;
        r.reference = wrong[i];
        assert_err(filing_receipt_encode(&r, &text), GZ_MALFORMED);
        r = good;
        r.evidence_number = wrong[i];
        assert_err(filing_receipt_encode(&r, &text), GZ_MALFORMED);
    }
    r = good;
    r.publish_by.s = r.received_at.s - 1;
    assert_err(filing_receipt_encode(&r, &text), GZ_MALFORMED);
    assert_int_equal(text.n, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(the_example_is_right_and_encodes_to_itself, begin),
        cmocka_unit_test_setup(no_other_byte_is_taken, begin),
        cmocka_unit_test_setup(it_is_for_this_filing_alone, begin),
        cmocka_unit_test_setup(what_a_court_signs_is_taken, begin),
        cmocka_unit_test_setup(no_value_makes_another_line, begin),
    };
    RUN_TESTS(tests);
}
