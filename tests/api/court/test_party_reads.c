/* A request of a defendant opens his case once, and once more for each transaction and its answer.
 * On the same small court, a paper corrects the step that the case system has reported. */
#include "api/court/defendant_portal_pages.h"
#include "app/bank_fixture.h"
#include "app/court/case_system/court_document_fetch.h"
#include "app/court/filing/court_paper.h"
#include "app/court/filing/docket_recovery_after_restore.h"
#include "app/court/party/defendant_sign_in.h"
#include "app/decoded_filing_status.h"
#include "app/text_pdf.h"
#include "base/beijing.h"
#include "call_counts.h"
#include "host/http_call.h"
#include "host/json_ref.h"
#include "litigation/correcting_ruling.h"
#include "litigation/loan_event.h"
#include "store/court/court_documents_to_fetch.h"
#include "store/court/party_sign_in_credentials.h"

#define RECEIPT_ID "01900000-0000-7000-8000-000000000001"
#define NUMBER     "370102199001011239"
#define LINE_SQL   "SELECT line FROM filed"
enum { VISIT_ID = 7 };

/* The court decrypts with the vault directly. A line is sealed under its receipt's number. */
static size_t lines_decrypted;
/* NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming): the linker's names. */
enum gz_err __real_vault_unseal(const struct vault_key *k, struct bytes about, struct bytes sealed,
                                struct buf *plain);

enum gz_err __wrap_vault_unseal(const struct vault_key *k, struct bytes about, struct bytes sealed,
                                struct buf *plain)
{
    lines_decrypted += bytes_eq(about, BYTES_LIT(RECEIPT_ID));
    return __real_vault_unseal(k, about, sealed, plain);
}
/* NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming) */

struct visited_court {
    struct bank_fixture                f;
    struct court_filing_rule_versions *rules;
    struct court                       court;
    _Atomic int                        batches;
};

static void wake_nobody(void *)
{
}

/* Gives the fixture the database, the kinds of records and the receipt key of a court. */
static void turn_into_court(struct bank_fixture *f)
{
    DEFER(buf_fini) struct buf why = {0};
    struct key                 key;
    const struct vault_options vaults[SIDES] = {
        {.folder = fixture_path(f, "court-vault"), .master.path = fixture_path(f, "master")},
        {.folder = fixture_path(f, "court-identity"),
         .master.path = fixture_path(f, "identity-master")}};
    db_close(&f->db);
    for (size_t i = 0; i < SIDES; i++) vault_close(&f->vaults[i]);
    catalog_close(&f->catalog);
    assert_ok(catalog_open_built_in(&f->catalog, &why));
    assert_ok(db_open_court(fixture_path(f, "court.sqlite"), &f->db, &why));
    assert_ok(db_join_identity(f->db, fixture_path(f, "court-identity.sqlite"), &why));
    assert_ok(vaults_open(vaults, f->db, f->vaults, &why));
    assert_ok(db_pool_open(&f->db, &f->bank.pool));
    const char *key_path = fixture_path(f, "receipt.pem");
    assert_ok(signer_create(key_path, SUITE_GM, KEY_RECEIPT, f->bank.organisation, &key));
    assert_ok(signer_open(key_path, SUITE_GM, KEY_RECEIPT, f->bank.organisation,
                          &f->bank.receipt_signer));
    f->bank.catalog = f->catalog;
    f->bank.vault = f->vaults[SIDE_BUSINESS];
    f->bank.identity = f->vaults[SIDE_IDENTITY];
}

/* Stores a registered suit whose defendant was served today and has entered. */
static enum gz_err add_visited_suit(const struct court *c)
{
    static const char line[] =
        "{\"participants\":["
        "{\"role\":\"plaintiff\",\"type\":\"organisation\",\"name\":\"某银行\",\"id_number\":\"1\"},"
        "{\"role\":\"defendant\",\"type\":\"person\",\"name\":\"张三\",\"id_number\":\"" NUMBER
        "\"}]}";
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DEFER(buf_fini) struct buf                 sealed = {0}, visit = {0};
    DEFER(filing_row_fini) struct filing_row   suit = {.reference = "S",
                                                       .kind = "first_instance",
                                                       .court = "鲁9902",
                                                       .receipt_id = RECEIPT_ID,
                                                       .state = COURT_ACCEPTED,
                                                       .version = 1,
                                                       .received_ms = time_to_ms(clock_now())};
    char                                       now[TIME_TEXT_SIZE];
    DB_SESSION(db, c->records->pool);
    TRY(court_filer_load_or_create(c, db, BYTES_LIT("bank"), &filer));
    suit.filer_id = filer.id;
    TRY(buf_addf(&suit.status,
                 "{\"state\":\"accepted\",\"case_number\":\"1\",\"docket\":"
                 "[{\"code\":\"served\",\"by\":\"clerk\",\"party\":2,\"at\":\"%s\"}]}",
                 time_encode(clock_now(), BEIJING_MINUTES, now)));
    TRY(vault_seal(&filer.encryption_key, BYTES_LIT(RECEIPT_ID), bytes_str(line), &sealed));
    TRY(vault_seal(&filer.encryption_key, BYTES_LIT(RECEIPT_ID "/0/visit"),
                   BYTES_LIT("{\"number\":\"" NUMBER "\"}"), &visit));
    DB_BEGIN(db);
    TRY(filing_row_add(db, &suit, buf_bytes(&sealed)));
    const struct case_id_and_person_hash defendant = {suit.id,
                                                      party_id_number_hash(c, BYTES_LIT(NUMBER))};
    TRY(party_case_session_set(db, &defendant, VISIT_ID, buf_bytes(&visit)));
    return db_commit(db);
}

static int open_court(void **state)
{
    static struct visited_court v;
    DEFER(buf_fini) struct buf  why = {0};
    fixture_init(&v.f);
    turn_into_court(&v.f);
    assert_ok(court_rules_open("", &v.rules, &why));
    v.court = (struct court){.records = &v.f.bank,
                             .rules = v.rules,
                             .folder = v.f.folder,
                             .batches = &v.batches,
                             .recorded = wake_nobody,
                             .changed = wake_nobody};
    assert_ok(add_visited_suit(&v.court));
    *state = &v;
    return 0;
}

static int close_court(void **state)
{
    struct visited_court *v = *state;
    court_rules_close(&v->rules);
    signer_free(&v->f.bank.receipt_signer);
    fixture_fini(&v->f);
    return 0;
}

/* Runs the sign-in check and the route's handler, as page_site_run_request does. */
static void count_request(struct visited_court *v, const char *route, const char *body_text)
{
    static struct http_call         without_fields;
    struct defendant_portal_context site = {&v->court, ""};
    const struct page_authenticator people = defendant_portal_authenticator(&site);
    const struct page_route        *found = party_page_routes;
    DEFER(json_unref) json_t       *body = json_loads(body_text, 0, NULL), *answer = NULL;
    const struct http_request       request = {.method = route[0] == 'G' ? "GET" : "POST",
                                               .internal = &without_fields};
    struct page_call                call = {.request = &request, .now = clock_now(), .body = body};
    while (strcmp(found->route, route) != 0) found++;
    call_counts_reset();
    lines_decrypted = 0;
    assert_ok(people.load_account(people.ctx, VISIT_ID, &call));
    assert_ok(found->handler(&site, &call, &answer));
    call.caller_data.free(call.caller_data.data);
    print_message("%s: %zu statements, %zu decryptions of the line\n", route, count_statements(""),
                  lines_decrypted);
}

static void a_page_uses_the_reading_of_the_sign_in_check(void **state)
{
    count_request(*state, "GET /party/api/papers", "{}");
    assert_int_equal(count_statements(LINE_SQL), 1);
    assert_int_equal(lines_decrypted, 1);
}

static void a_paper_is_read_before_in_and_after_its_transaction(void **state)
{
    count_request(*state, "POST /party/api/papers",
                  "{\"act\":\"challenge\",\"text\":\"应由被告住所地法院管辖\"}");
    assert_int_equal(count_statements(LINE_SQL), 3);
    assert_int_equal(lines_decrypted, 3);
}

static enum gz_err open_filer(const struct court *c, int64_t id)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DB_SESSION(db, c->records->pool);
    return court_filer_load_by_id(c, db, id, &filer);
}

static void an_unknown_filer_is_not_created(void **state)
{
    const struct visited_court *v = *state;
    assert_int_equal(open_filer(&v->court, 999), GZ_MISSING);
}

/* --- a reported step and its paper ------------------------------------------------------------ */

#define REPORTED_AT      "2025-06-03T10:00:00+08:00"
#define STEP(code, more) "{\"code\":\"" code "\",\"at\":\"2025-05-06T10:00:00+08:00\"" more "}"
#define JUDGED           STEP("decision", ",\"result\":\"judgment\",\"days\":10")
#define APPEALED         JUDGED "," STEP("appeal", ",\"party\":2")
#define RULES(orders)    "民事裁定书\n被告：张三。\n裁定如下：\n" orders
#define JUDGES(orders)   "民事判决书\n上诉人：张三。\n判决如下：\n" orders
#define CORRECTS         RULES("判决书中“5000元”补正为“3000元”。")
#define FREES            JUDGES("一、维持原判第一项、第二项；\n二、撤销原判第三项。")

struct reported_paper {
    const char *earlier_steps, *code, *text;
    bool        is_late;
};

/* Adds the reported step to the suit, with its PDF or with the note that the PDF is missing. */
static enum gz_err report_step(const struct court_staff_context *d, const struct reported_paper *r,
                               struct bytes pdf, struct filing_row *suit)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *status = filing_status_load(suit),
                             *rule = json_pack("{s:s}", "paper", "other"),
                             *fields = strcmp(r->code, "decision") == 0
                                           ? json_pack("{s:s}", "result", "ruling")
                                           : json_pack("{s:i}", "party", 2);
    DEFER(announced_document_fini) struct announced_court_document paper = {
        &(struct case_system_config){0}, rule, .is_announced = true};
    struct docket_entry_draft step = {BY_JUDGE, r->code, d->now, REPORTED_AT,
                                      .extra_fields = fields};
    if (!r->is_late) {
        TRY(buf_add(&paper.content, pdf));
        TRY(court_paper_read(pdf, &paper.read, &why));
    }
    DB_BEGIN(d->db);
    TRY(announced_document_attach_to_docket_entry(d, &paper, suit, &step, fields));
    TRY(filing_status_apply_change(suit, status, &step));
    TRY(filing_row_update(d->db, suit));
    return db_commit(d->db);
}

/* Replaces the suit's docket, lets the step and its paper arrive, and gives the new status. */
static enum gz_err receive(const struct court *c, struct reported_paper r, json_t **status)
{
    DEFER(buf_fini) struct buf               pdf = {0}, why = {0};
    DEFER(filing_row_fini) struct filing_row suit = {0}, changed = {0};
    struct unfetched_document                owed;
    DB_SESSION(db, c->records->pool);
    const struct court_staff_context d = {.court = c, .db = db, .now = clock_now()};
    text_pdf_make(r.text, &pdf);
    TRY(filing_row_get_by_id(db, 1, &suit));
    suit.status.n = 0;
    TRY(buf_addf(&suit.status, "{\"state\":\"accepted\",\"docket\":[%s]}", r.earlier_steps));
    TRY(report_step(&d, &r, buf_bytes(&pdf), &suit));
    if (r.is_late) {
        TRY(unfetched_document_next_in_suit(db, suit.id, 0, &owed));
        TRY(missing_court_document_add_from_clerk(
            &d, &(struct clerk_document_upload){suit.id, owed.id, .pdf = buf_bytes(&pdf)}, &why));
    }
    assert_int_equal(unfetched_document_next_in_suit(db, suit.id, 0, &owed), GZ_MISSING);
    TRY(filing_row_get_by_id(db, suit.id, &changed));
    *status = filing_status_load(&changed);
    return GZ_OK;
}

static size_t count_corrections(void **state, const char *earlier_steps, const char *text)
{
    const struct visited_court         *v = *state;
    DEFER(json_unref) json_t           *status = NULL;
    DEFER(docket_fini) struct docket    d = {0};
    DEFER(pool_fini) struct memory_pool pool = {0};
    assert_ok(receive(&v->court, (struct reported_paper){earlier_steps, "decision", text, true},
                      &status));
    assert_ok(docket_decode(status, &d));
    const struct correcting_rulings rulings = correcting_ruling_list(&d, &pool);
    POOL_EACH(one, rulings) assert_string_equal(iso_date_text_of(one->on).text, "2025-06-03");
    return rulings.n;
}

static void a_ruling_is_a_correction_if_its_late_paper_says_so(void **state)
{
    static const char known[] =
        JUDGED ",{\"code\":\"correcting_ruling\",\"at\":\"" REPORTED_AT "\"}";
    assert_int_equal(count_corrections(state, JUDGED, CORRECTS), 1);
    assert_int_equal(count_corrections(state, known, CORRECTS), 1);
    assert_int_equal(count_corrections(state, JUDGED, RULES("解除对张三账户的冻结。")), 0);
}

static void assert_withdrawal_gives(void **state, const char *text,
                                    enum docket_entry_outcome result)
{
    const struct visited_court *v = *state;
    for (int late = 0; late <= 1; late++) {
        DEFER(json_unref) json_t        *status = NULL;
        DEFER(docket_fini) struct docket d = {0};
        assert_ok(receive(&v->court,
                          (struct reported_paper){APPEALED, "appeal_withdrawn", text, late == 1},
                          &status));
        assert_ok(docket_decode(status, &d));
        assert_int_equal(case_decisions_read(&d).result, result);
        assert_int_equal(case_decisions_days_to_pay(&d), result == RESULT_ABSENT ? 10 : -1);
    }
}

static void a_withdrawal_is_a_decision_if_its_paper_decides_the_appeal(void **state)
{
    assert_withdrawal_gives(state, RULES("准许张三撤回上诉。"), RESULT_ABSENT);
    assert_withdrawal_gives(state, JUDGES("准许撤回上诉。"), RESULT_ABSENT);
    assert_withdrawal_gives(state, FREES, RESULT_UNKNOWN);
}

/* Counts the entries of the filer's copy that staff may restore. Nothing is committed. */
static enum gz_err count_restorable(const struct court *c, json_t *copy, size_t *n)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    DEFER(json_unref) json_t                *lost = NULL;
    DB_SESSION(db, c->records->pool);
    DB_BEGIN(db);
    TRY(filing_row_get_by_id(db, 1, &suit));
    /* Its last step fails, because this copy came with no upload. */
    (void)lost_docket_entries_queue_for_review(
        db, &suit, &(struct filing_status_uploaded_by_filer){.status_json = copy});
    TRY(lost_docket_entries_of_filing_json(db, &suit, &lost));
    *n = json_array_size(lost);
    return GZ_OK;
}

static void an_appeal_with_its_number_and_reason_survives_a_restore(void **state)
{
    static const char decided[] =
        STEP("appeal_decision", ",\"by\":\"judge\",\"entered\":true,\"result\":\"upheld\","
                                "\"case_number\":\"（2025）鲁99民终1号\",\"paper_says\":\"partly\","
                                "\"result_reason\":\"撤销的是诉讼费\"");
    const struct visited_court *v = *state;
    DEFER(json_unref) json_t   *copy = json_pack("{s:[o]}", "docket", json_loads(decided, 0, NULL));
    size_t                      n = 0;
    assert_ok(count_restorable(&v->court, copy, &n));
    assert_int_equal(n, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_unknown_filer_is_not_created),
        cmocka_unit_test(a_page_uses_the_reading_of_the_sign_in_check),
        cmocka_unit_test(a_paper_is_read_before_in_and_after_its_transaction),
        cmocka_unit_test(an_appeal_with_its_number_and_reason_survives_a_restore),
        /* These replace the docket, so they come last. */
        cmocka_unit_test(a_ruling_is_a_correction_if_its_late_paper_says_so),
        cmocka_unit_test(a_withdrawal_is_a_decision_if_its_paper_decides_the_appeal)};
    return cmocka_run_group_tests(tests, open_court, close_court) != 0;
}
