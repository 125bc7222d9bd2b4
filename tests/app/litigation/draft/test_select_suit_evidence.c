/* A suit's evidence is complete, and what speaks against the bank is never left out. */
#include "app/litigation/correction/suit_changes_since_draft.h"
#include "app/litigation/draft/customer_consents_pdf.h"
#include "app/litigation/draft/record_printout.h"
#include "app/litigation/motion/cosigned_suit.h"
#include "app/litigation/motion/kinds/court_case_file.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/issue_voucher.h"
#include "app/loan/party_visible_records.h"
#include "app/loan/verify_evidence.h"
#include "core/certificate.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "store/litigation/newest_loan_record.h"

#define SIGNING "签署借款合同"
#define RECEIPT                                                                                    \
    "{'field':'file/2','name':'r.pdf','media_type':'application/pdf','content_base64':"            \
    "'JVBERi0xLjcgYg=='}"

static void record_check(struct sued *x, const char *day, const char *number, const char *occasion,
                         const char *result)
{
    record_on(x->loan, day, "identity.check",
              "'subject.name':'%s','subject.id_number':'%s','occasion':'%s','method':'联网核查',"
              "'result':'%s','liveness':'未检测'",
              strcmp(number, LIN) == 0 ? "林晓岚" : "周建", number, occasion, result);
}

static void record_with_files(struct sued *x, const char *kind, const char *fields,
                              const char *files)
{
    char event[16];
    (void)snprintf(event, sizeof event, "E%u", ++life_events_sent);
    assert_string_equal(take(x->loan.b, event, kind, "HT-1", fields, files), "accepted");
}

static void record_letter(struct sued *x, const char *number, const char *delivery,
                          const char *files)
{
    char fields[512];
    (void)snprintf(fields, sizeof fields,
                   "'occurred_at':'2024-07-01 10:00:00','notice_no':'%s','notice_kind':'催收函',"
                   "'channel':'信函','delivery':'%s'",
                   number, delivery);
    record_with_files(x, "loan.notice", fields, files);
}

static void record_consent(struct sued *x, const char *kind, const char *more, const char *files)
{
    char fields[512];
    (void)snprintf(fields, sizeof fields,
                   "'occurred_at':'2024-03-01 09:00:00','subject.name':'林晓岚',"
                   "'subject.id_number':'" LIN "',%s",
                   more);
    record_with_files(x, kind, fields, files);
}

/* Identity checks are recorded only with this consent. */
static struct sued *with_consents(void **state)
{
    for (int i = 0; i < 2; i++)
        record_on(((struct sued *)*state)->loan, "2024-02-28", "consent.grant",
                  "'consent_no':'SQ-%d','agreement':'敏感个人信息授权','version':'1',"
                  "'purposes':'身份核验','separate_consent':'是','subject.name':'%s',"
                  "'subject.id_number':'%s'",
                  i, i == 0 ? "林晓岚" : "周建", i == 0 ? LIN : ZHOU);
    return *state;
}

static void screen_suit(struct sued *x, const char *answers, struct screened_loan *s)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *given = json_of_quoted(answers);
    publish_all(x);
    assert_ok(loan_screen_for_suit(&x->l,
                                   &(struct loan_screening_request){BYTES_LIT("HT-1"),
                                                                    day_of_text("2025-03-03"), true,
                                                                    .typed_fields = given},
                                   s, &why));
}

/* The reason of this finding; "": screening does not find it. */
static const char *screening_says(struct sued *x, const char *answers,
                                  enum screening_finding_code id)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    screen_suit(x, answers, &s);
    const struct screening_result *found = screening_results_find(&s.findings, id);
    (void)snprintf(x->why, sizeof x->why, "%s", found == NULL ? "" : found->reason);
    return x->why;
}

/* The names in the printed evidence list, each followed by |. x->text becomes the suit. */
static const char *listed_names(struct sued *x, const char *answers)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    DEFER(parsed_suit_free) struct parsed_suit    *opened = NULL;
    struct paper                                   list;
    size_t                                         at = 0;
    screen_suit(x, answers, &s);
    prove_suit(x, &s);
    json_decref(x->text);
    x->text = json_incref(s.suit);
    char *text = json_dumps(s.suit, JSON_COMPACT);
    assert_ok(suit_parse(bytes_str(text), &opened));
    assert_ok(suit_build_document_content(opened, PAPER_EVIDENCE, &list));
    for (size_t i = 0; i < list.rows_n; i++)
        at += (size_t)snprintf(x->why + at, sizeof x->why - at, "%.*s|",
                               (int)list.rows[i].cells[1].n, list.rows[i].cells[1].p);
    free(text);
    return x->why;
}

static void a_receipt_is_filed_with_its_own_certificate(void **state)
{
    struct sued               *x = *state;
    DEFER(buf_fini) struct buf receipt = {0}, certificate = {0};
    record_letter(x, "N-1", "已签收", PDF_FILE "," RECEIPT);
    assert_string_equal(listed_names(x, "{}"),
                        "《借款合同》|借据及放款记录|还款明细|催收记录|利息计算表|"
                        "催收记录（送达回执）|");
    assert_string_equal(text_at(x, "annexes/0/check"), EVIDENCE_INTACT);
    const struct evidence_file file = suit_evidence_item_file(json_path_get(x->text, "annexes/0"));
    assert_ok(evidence_read_file(x->l.bank, x->l.db, file.record_id, file.file_number, &receipt));
    assert_true(bytes_eq(buf_bytes(&receipt), BYTES_LIT("%PDF-1.7 b")));
    assert_ok(evidence_issue_court_certificate(x->l.bank, x->l.db, file, buf_bytes(&receipt),
                                               &certificate));
}

static void a_letter_in_the_record_of_its_dispatch_is_filed(void **state)
{
    record_letter(*state, "N-1", "待回执", PDF_FILE);
    record_letter(*state, "N-1", "已签收", RECEIPT);
    assert_says(listed_names(*state, "{}"), "催收记录（送达回执）|催收记录（通知文件）|");
}

static void a_failed_check_stops_until_a_later_one_passes(void **state)
{
    struct sued *x = with_consents(state);
    record_check(x, "2024-02-29", LIN, SIGNING, "通过");
    assert_string_equal(screening_says(x, "{}", SCREENING_SCREEN_IDENTITY_FAILED), "");
    record_check(x, "2024-03-01", LIN, SIGNING, "不通过");
    assert_says(screening_says(x, "{}", SCREENING_SCREEN_IDENTITY_FAILED),
                "林晓岚的身份核验未通过");
    record_check(x, "2024-04-01", LIN, "还款", "通过");
    assert_says(screening_says(x, "{}", SCREENING_SCREEN_IDENTITY_FAILED), "林晓岚");
    record_check(x, "2024-03-02", LIN, SIGNING, "通过");
    assert_string_equal(screening_says(x, "{}", SCREENING_SCREEN_IDENTITY_FAILED), "");
    assert_says(listed_names(x, "{}"), "身份核验记录（林晓岚，含未通过的记录）");
}

static void a_guarantors_check_counts_while_he_is_sued(void **state)
{
    struct sued *x = with_consents(state);
    assert_says(screening_says(x, "{}", SCREENING_SCREEN_IDENTITY_UNCHECKED), "林晓岚、周建");
    record_check(x, "2024-03-01", LIN, SIGNING, "通过");
    record_check(x, "2024-03-01", ZHOU, SIGNING, "通过");
    assert_string_equal(screening_says(x, "{}", SCREENING_SCREEN_IDENTITY_UNCHECKED), "");
    assert_says(listed_names(x, "{}"), "签约身份核验记录（周建）");
    record_check(x, "2024-03-02", ZHOU, SIGNING, "异常");
    assert_says(screening_says(x, "{}", SCREENING_SCREEN_IDENTITY_FAILED), "周建");
    assert_string_equal(screening_says(x, "{'defendants':[{'id_number':'" ZHOU "','sued':false}]}",
                                       SCREENING_SCREEN_IDENTITY_FAILED),
                        "");
}

static void staff_cannot_leave_out_what_is_adverse(void **state)
{
    struct sued *x = with_consents(state);
    record_check(x, "2024-03-01", LIN, SIGNING, "不通过");
    record_letter(x, "N-1", "未送达", RECEIPT);
    record_consent(x, "consent.withdrawal", "'consent_no':'SQ-0','agreement':'敏感个人信息授权'",
                   "");
    assert_says(listed_names(x, "{'evidence':[{'kind':'check','about':'林晓岚','is_unused':true},"
                                "{'kind':'other','about':'服务协议及授权书','is_unused':true},"
                                "{'kind':'other','about':'未能送达的通知记录','is_unused':true}]}"),
                "身份核验记录（林晓岚，含未通过的记录）|服务协议及授权书（含撤回记录）|"
                "未能送达的通知记录|未能送达的通知（送达回执）|");
}

static void a_notice_that_came_back_after_all_stops(void **state)
{
    record_letter(*state, "N-1", "拒收", "");
    record_letter(*state, "N-1", "已签收", PDF_FILE);
    assert_string_equal(screening_says(*state, "{}", SCREENING_SCREEN_UNDELIVERED), "");
    record_letter(*state, "N-1", "未送达", "");
    assert_says(screening_says(*state, "{}", SCREENING_SCREEN_UNDELIVERED), "此后又记为未送达");
}

static void an_authorisation_that_cannot_be_shown_is_reported(void **state)
{
    struct sued                                              *x = with_consents(state);
    DEFER(screened_loan_fini) struct screened_loan            s = {0};
    DEFER(suit_evidence_list_free) struct suit_evidence_list *links = NULL;
    record_consent(x, "consent.grant",
                   "'consent_no':'SQ-9','agreement':'业务授权','version':'1','purposes':'贷款'",
                   PDF_FILE); /* which has no pages */
    screen_suit(x, "{}", &s);
    assert_ok(evidence_select_for_suit(&x->l, &s.facts, &s.claim, s.suit, &links));
    assert_int_equal(links->list[links->n - 1].exhibit->records_n, 3);
    assert_ok(evidence_warn_of_faulty_consent_files(links, &s.findings));
    assert_non_null(screening_results_find(&s.findings, SCREENING_DRAFT_CONSENT_DOUBTFUL));
}

static void record_grant(struct sued *x, const char *day, int number, bool is_withdrawn)
{
#define GRANT "'consent_no':'Y-%d','agreement':'业务授权','subject.id_number':'" LIN "'"
    record_on(x->loan, day, "consent.grant",
              GRANT ",'subject.name':'林晓岚','version':'1','purposes':'贷款'", number);
    if (is_withdrawn) record_on(x->loan, day, "consent.withdrawal", GRANT, number);
#undef GRANT
}

static void endless_authorisations_neither_stop_nor_swell_a_suit(void **state)
{
    struct sued                                              *x = *state;
    DEFER(screened_loan_fini) struct screened_loan            s = {0};
    DEFER(suit_evidence_list_free) struct suit_evidence_list *links = NULL;
    DEFER(buf_fini) struct buf                                listed = {0};
    record_grant(x, "2023-01-01", 1, true);
    record_grant(x, "2023-01-02", 2, true);
    record_grant(x, "2023-01-03", 3, true); /* the last before the contract */
    for (int i = 4; i <= 8; i++) record_grant(x, "2024-06-01", i, false);
    for (int i = 9; i <= VOUCHER_RECORDS_MAX / 2 + 9; i++) record_grant(x, "2024-07-01", i, true);
    screen_suit(x, "{}", &s);
    assert_null(screening_results_find(&s.findings, SCREENING_SCREEN_TOO_LARGE));
    assert_ok(evidence_select_for_suit(&x->l, &s.facts, &s.claim, s.suit, &links));
    DEFER(consent_bundle_fini) struct customer_consent_bundle b = {0};
    assert_ok(consent_bundle_select_records(&s.facts, s.suit, &b));
    for (size_t i = 0; i < b.n; i++)
        assert_ok(buf_add(&listed, voucher_recorded(b.records[i], BYTES_LIT("consent_no"))));
    assert_ok(buf_add_byte(&listed, 0));
    assert_string_equal(listed.p, "Y-1Y-3Y-6Y-7Y-8Y-10009"
                                  "Y-1Y-3Y-10009");
    assert_int_equal(b.omitted_n, VOUCHER_RECORDS_MAX + 4);
    assert_int_equal(links->list[links->n - 1].exhibit->records_n, b.n);
}

static void a_guarantee_in_the_contract_is_cited_by_its_clauses(void **state)
{
    DEFER(json_unref) json_t *line = NULL;
    struct sued              *x = *state;
    (void)listed_names(x,
                       "{'contract':{'clauses':{'guarantee':'第七条','service':'第八条'}},"
                       "'defendants':[{'id_number':'" ZHOU "','service_address':'望海街61号'}]}");
    assert_ok(suit_to_court_filing_json(x->text, &line));
    const json_t *elements = json_object_get(line, "elements");
    assert_string_equal(json_member_str(elements, "basis_contract"),
                        "《借款合同》第四条、第九条、第七条");
    assert_says(json_member_str(elements, "other_facts"), "借款合同第八条约定的保证人的");
}

static void a_check_that_fails_after_the_draft_outdates_it(void **state)
{
    struct sued                                 *x = with_consents(state);
    DEFER(suit_changes_fini) struct suit_changes changes = {0};
    struct newest_loan_record                    drafted;
    file_suit(x, "{}");
    assert_ok(newest_loan_record_received_by_time(x->l.db, x->suit.matter_id, INT64_MAX, &drafted));
    record_check(x, "2024-03-01", LIN, SIGNING, "不通过");
    DEFER(loaded_suit_fini) struct loaded_suit loaded =
        loaded_suit_init(x->l.bank, x->l.db, &x->suit);
    assert_ok(suit_changes_find_since_record(&x->l, &loaded, drafted.seq, &changes));
    assert_int_equal(changes.reasons, CHANGE_NEWLY_BLOCKED);
}

/* An approved suit as releases stored it that did not look at identity checks. */
static void an_older_approved_suit_is_stopped_by_a_failed_check(void **state)
{
    struct sued *x = with_consents(state);
    for (unsigned is_failed = 0; is_failed < 2; is_failed++) {
        DEFER(screened_loan_fini) struct screened_loan s = {0};
        DEFER(suit_changes_fini) struct suit_changes   changes = {0};
        DEFER(suit_fini) struct suit old = {.reference = "OLD", .state = SUIT_APPROVED};
        record_check(x, is_failed ? "2024-03-02" : "2024-03-01", LIN, SIGNING,
                     is_failed ? "不通过" : "通过");
        screen_suit(x, "{}", &s);
        DEFER(json_unref) json_t *counted = loan_claim_encode_snapshot(&s.claim);
        assert_ok(save_interest_rules_with_draft_claim(x->l.settings, counted));
        const struct suit_stored_content text = {
            .suit = s.suit,
            .last_record_seq = s.facts.rows.records[s.facts.rows.records_n - 1].seq,
            .calculation = counted};
        old.matter_id = s.facts.matter_id;
        assert_ok(suit_content_encrypt(x->l.bank, x->l.db, &text, &old));
        DEFER(loaded_suit_fini) struct loaded_suit loaded =
            loaded_suit_init(x->l.bank, x->l.db, &old);
        assert_ok(suit_changes_find_since_draft(&x->l, &loaded, &changes));
        assert_int_equal(changes.reasons, is_failed ? CHANGE_NEWLY_BLOCKED : 0);
    }
}

static void demands_on_a_sued_guarantor_are_filed_with_their_receipts(void **state)
{
    static const char *const notices[][2] = {{"周建", "已签收"}, {"路人", "已签收"}};
    char                     fields[512];
    for (size_t i = 0; i < COUNT_OF(notices); i++) {
        (void)snprintf(fields, sizeof fields,
                       "'occurred_at':'2024-07-01 10:00:00','notice_no':'N-%zu','channel':'信函',"
                       "'notice_kind':'催收函','party.name':'%s','delivery':'%s'",
                       i, notices[i][0], notices[i][1]);
        record_with_files(*state, "loan.notice", fields, PDF_FILE "," RECEIPT);
    }
    assert_string_equal(listed_names(*state, "{}"),
                        "《借款合同》|借据及放款记录|还款明细|利息计算表|向保证人发出通知的记录|"
                        "向保证人发出的通知（通知文件）|向保证人发出的通知（送达回执）|");
    assert_null(strstr(
        listed_names(*state, "{'defendants':[{'id_number':'" ZHOU "','sued':false}]}"), "保证人"));
}

static void the_claim_has_posting_rate_and_all_instalments(void **state)
{
    struct sued                                   *x = *state;
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    static const char *const days[] = {"2025-01-21", "2025-02-21", "2025-03-21", "2025-04-21"};
    record_on(x->loan, "2024-12-21", "loan.drawdown",
              "'note_no':'JJ-2','amount':'40000.00','payee.account':'6200000000000000001',"
              "'rate':'4.80','term.end':'2025-04-21'");
    for (size_t i = 0; i < COUNT_OF(days); i++)
        record_on(x->loan, "2024-12-21", "loan.repayment_plan",
                  "'note_no':'JJ-2','instalment':'%zu','due_date':'%s','principal':'10000.00',"
                  "'interest':'100.00'",
                  i + 1, days[i]);
    screen_suit(x, "{}", &s);
    const json_t *note = json_path_get(s.suit, "claim/notes/1");
    assert_string_equal(json_member_str(note, "annual_rate"), "4.80");
    assert_string_equal(json_member_str(note, "posting"), "monthly");
    assert_int_equal(json_array_size(json_object_get(note, "schedule")), 3);
}

/* Empties the certificate. */
static bool discloses_party_number(struct buf *gzcert)
{
    static uint8_t     memory[1 << 20];
    struct arena       arena = {.p = memory, .cap = sizeof memory};
    struct certificate c;
    struct disclosure  one;
    const char        *why;
    bool               is_disclosed = false;
    assert_ok(certificate_decode(buf_bytes(gzcert), &arena, &c, &why));
    for (size_t i = 0; i < c.disclosures_n; i++) {
        assert_ok(disclosure_decode(c.disclosures[i], &arena, &one, &why));
        is_disclosed |= bytes_eq(one.name, BYTES_LIT("party.id_number"));
    }
    gzcert->n = 0;
    return is_disclosed;
}

static void only_the_court_gets_the_number_of_a_notices_addressee(void **state)
{
    struct sued                                   *x = *state;
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    DEFER(buf_fini) struct buf                     letter = {0}, made = {0}, text = {0};
    record_with_files(x, "loan.notice",
                      "'occurred_at':'2024-07-01 10:00:00','notice_no':'N-1','channel':'信函',"
                      "'notice_kind':'催收函','delivery':'已签收','party.name':'周建',"
                      "'party.id_number':'" ZHOU "'",
                      PDF_FILE);
    screen_suit(x, "{}", &s);
    const struct voucher_record *notice = loan_newest_record_of_kind(&s.facts, "loan.notice", 0);
    const struct evidence_file   file = {notice->id, 1};
    assert_ok(evidence_read_first_file(x->l.bank, x->l.db, notice->id, &letter));
    assert_ok(
        evidence_issue_court_certificate(x->l.bank, x->l.db, file, buf_bytes(&letter), &made));
    assert_true(discloses_party_number(&made));
    assert_ok(evidence_issue_certificate_for_defendants(x->l.bank, x->l.db, &s.facts, file,
                                                        buf_bytes(&letter), &made));
    assert_false(discloses_party_number(&made));
    assert_ok(issue_record_certificate_for_party(x->l.bank, x->l.db, notice->id, &made));
    assert_false(discloses_party_number(&made));
    assert_ok(record_printout_pdf(&s.facts, "催收记录", &notice, 1, sued_fonts, &made));
    assert_ok(pdf_tool_extract_drawn_text(buf_bytes(&made), &text));
    assert_ok(buf_add_byte(&text, 0));
    assert_non_null(strstr((const char *)text.p, "周建"));
    assert_null(strstr((const char *)text.p, "19650410")); /* a cell may break the whole number */
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(a_receipt_is_filed_with_its_own_certificate),
        SUED_TEST(a_letter_in_the_record_of_its_dispatch_is_filed),
        SUED_TEST(a_failed_check_stops_until_a_later_one_passes),
        SUED_TEST(a_guarantors_check_counts_while_he_is_sued),
        SUED_TEST(staff_cannot_leave_out_what_is_adverse),
        SUED_TEST(a_notice_that_came_back_after_all_stops),
        SUED_TEST(an_authorisation_that_cannot_be_shown_is_reported),
        SUED_TEST(endless_authorisations_neither_stop_nor_swell_a_suit),
        SUED_TEST(a_guarantee_in_the_contract_is_cited_by_its_clauses),
        SUED_TEST(a_check_that_fails_after_the_draft_outdates_it),
        SUED_TEST(an_older_approved_suit_is_stopped_by_a_failed_check),
        SUED_TEST(demands_on_a_sued_guarantor_are_filed_with_their_receipts),
        SUED_TEST(only_the_court_gets_the_number_of_a_notices_addressee),
        SUED_TEST(the_claim_has_posting_rate_and_all_instalments)};
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    DEFER(fonts_close) struct fonts *opened = sued_fonts;
    RUN_TESTS(tests);
}
