/* A loan of 100,000.00 that a court has had since 2025-03-03, in a bank whose log three courts
 * cosign. It was due on 2024-06-03 with 940.00 of interest, and bears 15.00 a day since: the suit
 * claims 105,035.00 of the borrower and a joint guarantor. */
#pragma once
#include <libgen.h>

#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/life_fixture.h"
#include "app/litigation/motion/motion_kind_dispatch.h"
#include "app/litigation/draft/select_suit_evidence.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/draft/screen_loan_for_suit.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "app/record/publish_outbox.h"
#include "document/pdf_page_count.h"
#include "document/pdf_read.h"
#include "host/json_path.h"
#include "ledger/genesis.h"
#include "store/litigation/bank_sync_state_with_court.h"
#include "witness/network.h"

#define BANK  "鲁商示范银行股份有限公司云汀分行"
#define COURT "云汀市青棠区人民法院"
#define WHO   BANK "，统一社会信用代码91379999MA0YTFH131，住所地云汀市迎宾路66号，负责人冯志强"
#define LIN_IN_FULL                                                                                \
    "林晓岚，女，1983年7月26日出生，公民身份号码" LIN "，住同心路211号，联系电话不详"
#define ZHOU_IN_FULL "周建，男，1965年4月10日出生，公民身份号码" ZHOU "，住望海街61号，联系电话不详"
#define NUMBER       "（2025）鲁9902民初7号"
#define CASE         "申请人与林晓岚、周建金融借款合同纠纷一案，案号" NUMBER
#define CLOSING(on)  "\n此致\n" COURT "\n申请人（盖章）：" BANK "　日期：" on

static struct fonts *sued_fonts;
static size_t        last_paper_pages;

struct sued {
    struct test_loan          loan;
    struct net                net;
    struct arena              genesis_memory;
    struct litigation_context l;
    struct account            officer;
    struct suit               suit;
    json_t                   *settings, *status, *text;
    const char               *today;
    uint64_t                  marked;
    unsigned                  filings;
    char                      why[2048];
};

static inline void publish_all(void *ctx)
{
    struct sued         *x = ctx;
    enum publish_outcome outcome = PUBLISH_SENT;
    NET_UNTIL(publish_outbox(x->l.bank, x->l.db, &x->marked, &outcome) == GZ_OK &&
              outcome == PUBLISH_IDLE);
    NET_UNTIL(net_log_status(&x->net).published_size == net_log_status(&x->net).size);
}

static inline void join_courts(struct sued *x)
{
    struct bank *bank = &x->loan.b->f.bank;
    net_init(&x->net, 0);
    assert_true(dup2(x->net.stderr_before, STDERR_FILENO) >= 0); /* failures are told there */
    for (size_t i = 0; i < NET_WITNESSES; i++) net_put_cosigner(&x->net, i);
    net_open_log(&x->net);
    net_until_running(&x->net);
    bank->log = x->net.log;
    bank->suite = SUITE_INTL;
    bank->submission_signer = x->net.bank;
    struct genesis genesis;
    const char    *why;
    x->genesis_memory.cap = genesis_arena_size(x->net.genesis.n);
    x->genesis_memory.p = malloc(x->genesis_memory.cap);
    assert_ok(genesis_decode(buf_bytes(&x->net.genesis), &x->genesis_memory, &genesis, &why));
    bank->policy_text = genesis.policy_text;
    bank->policy = genesis.policy;
    NET_UNTIL(witness_clock_is_trusted(bank->clock));
}

static inline void record_note(struct sued *x, const char *note, const char *end,
                               const char *interest)
{
    record_drawdown(x->loan, "2024-03-01", note, end);
    record_on(x->loan, "2024-03-01", "loan.repayment_plan",
              "'note_no':'%s','instalment':'1','due_date':'%s','principal':'100000.00',"
              "'interest':'%s'",
              note, end, interest);
}

static inline void record_loan(struct sued *x)
{
    record_on(
        x->loan, "2024-03-01", "loan.contract",
        "'borrower.kind':'小微企业主','borrower.name':'林晓岚','borrower.id_type':'居民身份证',"
        "'borrower.id_number':'" LIN "','borrower.phone':'15400000001','amount':'200000.00',"
        "'rate':'3.6','penalty_rate':'5.4','compound_rule':'不计收','term.start':'2024-03-01',"
        "'term.end':'2025-03-10','repayment_method':'利随本清','channel':'手机银行',"
        "'clause.costs':'第十二条'");
    record_note(x, "JJ-1", "2024-06-03", "940.00");
    record_on(x->loan, "2024-03-01", "loan.party",
              "'role':'小微企业主','name':'林晓岚','id_type':'居民身份证','id_number':'" LIN
              "','address':'同心路211号'");
    record_guarantor(
        x->loan, "2024-03-01",
        ",'guarantee.mode':'连带责任保证','guarantee.months':'10','address':'望海街61号'");
}

static inline json_t *sued_settings(void)
{
    return json_of_quoted(
        "{'branches':[{'form':'2025-07','court':'" COURT
        "','mediation':'否','plaintiff':{'name':'" BANK
        "','address':'云汀市迎宾路66号','credit_code':'91379999MA0YTFH131','type':'股份有限公司',"
        "'ownership':'国有控股','head':{'name':'冯志强','post':'行长','phone':'15410000001',"
        "'id_number':'379999197403180179'},'service':{'address':'云汀市迎宾路66号',"
        "'receiver':'于雅静','phone':'15410000012'},'agents':[]}}],'texts':[{'contract':{"
        "'title':'借款合同','revolving':false,'clauses':{'rate':'第四条','penalty':'第九条'}}}]}");
}

static inline void store_rules(struct sued *x)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    char                                                 path[4200];
    (void)snprintf(path, sizeof path, "%s/court/policy-1.json", installed_data);
    assert_ok(file_read(path, 1 << 20, &feed.court_rules));
    assert_ok(db_begin(x->l.db));
    assert_ok(court_sync_state_set(x->l.db, &feed));
    assert_ok(account_add(x->l.db, &x->officer));
    assert_ok(db_commit(x->l.db));
}

/* The court has it in this state; "": it is on its way. */
static inline void store_filing(struct sued *x, struct filing_package *p, const char *state)
{
    DEFER(filing_fini) struct filing f = {.matter_id = x->suit.matter_id,
                                          .suit_id = x->suit.id,
                                          .filed_by = x->officer.id,
                                          .approved = x->suit.content_hash,
                                          .context.state =
                                              state[0] == 0 ? FILING_SENT : FILING_FILED};
    (void)snprintf(f.reference, sizeof f.reference, x->filings == 0 ? "S" : "S-%u", x->filings);
    (void)snprintf(f.kind, sizeof f.kind, "%s", json_member_str(p->filing, "kind"));
    x->filings++;
    if (state[0] != 0)
        assert_ok(buf_addf(&f.status, "{\"state\":\"%s\",\"received_at\":\"%sT09:00:00+08:00\"}",
                           state, x->today));
    assert_ok(filing_encrypt(x->l.bank, x->l.db, &f, p));
    assert_ok(db_begin(x->l.db));
    assert_ok(filing_add(x->l.db, &f));
    assert_ok(filing_replace_files(x->l.db, &f, p));
    assert_ok(db_commit(x->l.db));
}

/* more: members of the suit's status. */
static inline void court_sets(struct sued *x, const char *more)
{
    DEFER(filing_fini) struct filing f = {0};
    assert_int_equal(json_object_update_new(x->status, json_of_quoted(more)), 0);
    char *text = json_dumps(x->status, JSON_COMPACT);
    assert_ok(db_begin(x->l.db));
    assert_ok(filing_get(x->l.db, BYTES_LIT("S"), &f));
    f.status.n = 0;
    assert_ok(buf_add_str(&f.status, text));
    assert_ok(filing_update(x->l.db, &f));
    assert_ok(db_commit(x->l.db));
    free(text);
}

/* more: members of the entry, each behind a comma. */
static inline void court_enters(struct sued *x, const char *code, const char *day, const char *more)
{
    char entry[512];
    (void)snprintf(entry, sizeof entry, "{'code':'%s','at':'%sT10:00:00+08:00'%s}", code, day,
                   more);
    json_array_append_new(json_object_get(x->status, "docket"), json_of_quoted(entry));
    court_sets(x, "{}");
}

static inline void court_accepts(struct sued *x, const char *way)
{
    char more[64];
    (void)snprintf(more, sizeof more, ",'result':'%s'", way);
    court_sets(x, "{'state':'accepted','case_number':'" NUMBER "'}");
    court_enters(x, "accepted", "2025-03-05", more);
}

static inline void prove_suit(struct sued *x, struct screened_loan *s)
{
    DEFER(suit_evidence_list_free) struct suit_evidence_list *links = NULL;
    DEFER(buf_fini) struct buf                                why = {0};
    json_t                                                   *evidence = NULL;
    assert_ok(evidence_select_for_suit(&x->l, &s->facts, &s->claim, s->suit, &links));
    assert_ok(exhibits_record_as_evidence(x->l.bank, x->l.db, &s->facts, "S", links->exhibits,
                                          links->exhibits_n, &why));
    publish_all(x);
    assert_ok(
        evidence_list_verify_and_build_json(x->l.bank, x->l.db, s->facts.matter, links, &evidence));
    assert_ok(suit_evidence_store_items(s->suit, evidence));
    json_decref(evidence);
}

/* answers: as of `case draft --answers`. Its four items of evidence are contract, note,
 * repayments and calculation. */
static inline void approve_suit(struct sued *x, const char *answers)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    DEFER(buf_fini) struct buf                     why = {0};
    DEFER(json_unref) json_t                      *given = json_of_quoted(answers);
    publish_all(x);
    assert_ok(loan_screen_for_suit(&x->l,
                                   &(struct loan_screening_request){BYTES_LIT("HT-1"),
                                                                    day_of_text("2025-03-03"), true,
                                                                    .typed_fields = given},
                                   &s, &why));
    prove_suit(x, &s);
    x->suit = (struct suit){.reference = "S",
                            .state = SUIT_APPROVED,
                            .version = 1,
                            .matter_id = s.facts.matter_id,
                            .drafted_by = x->officer.id};
    assert_ok(suit_content_encrypt(x->l.bank, x->l.db,
                                   &(struct suit_stored_content){.suit = s.suit}, &x->suit));
    assert_ok(db_begin(x->l.db));
    assert_ok(suit_add(x->l.db, &x->suit));
    assert_ok(db_commit(x->l.db));
}

static inline void file_suit(struct sued *x, const char *answers)
{
    DEFER(filing_package_fini) struct filing_package p = {0};
    DEFER(buf_fini) struct buf                       text = {0};
    DEFER(parsed_suit_free) struct parsed_suit      *opened = NULL;
    approve_suit(x, answers);
    assert_ok(suit_content_decrypt_suit_json(x->l.bank, x->l.db, &x->suit, &text));
    assert_ok(suit_parse(buf_bytes(&text), &opened));
    p.filing = json_pack("{s:s, s:s}", "kind", "first_instance", "court", "鲁9902");
    assert_ok(filing_add_suit_fields(opened, p.filing));
    store_filing(x, &p, "received");
    court_sets(x, "{'state':'received','received_at':'2025-03-03T10:00:00+08:00','docket':[]}");
}

/* The loan is recorded, and not sued upon yet. */
static inline int sued_set_up(void **state)
{
    struct sued *x = calloc(1, sizeof *x);
    (void)installed_set_up((void **)&x->loan.b);
    x->loan.no = "HT-1";
    x->today = "2025-03-20";
    x->settings = sued_settings();
    x->status = json_object();
    x->officer = (struct account){
        .name = "yu", .role = ROLE_OFFICER, .person = "于", .branch = "x", .password = "x"};
    x->l = (struct litigation_context){.bank = &x->loan.b->f.bank,
                                       .db = x->loan.b->f.db,
                                       .fonts = sued_fonts,
                                       .settings = x->settings,
                                       .has_court = true,
                                       .ctx = x,
                                       .on_new_records = publish_all};
    join_courts(x);
    store_rules(x);
    record_loan(x);
    *state = x;
    return 0;
}

static inline int sued_tear_down(void **state)
{
    struct sued *x = *state;
    json_decref(x->settings);
    json_decref(x->status);
    json_decref(x->text);
    suit_fini(&x->suit);
    net_fini(&x->net);
    (void)installed_tear_down((void **)&x->loan.b);
    free(x->genesis_memory.p);
    free(x);
    return 0;
}
#define SUED_TEST(name) cmocka_unit_test_setup_teardown(name, sued_set_up, sued_tear_down)

/* With the suit filed and registered. */
static inline struct sued *sued_open(void **state)
{
    file_suit(*state, "{}");
    court_accepts(*state, "ordinary");
    return *state;
}

/* False: the fonts are not there. */
static inline bool sued_prepare(char **argv)
{
    char folder[4096], program[4096];
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    (void)snprintf(program, sizeof program, "%s", argv[0]);
    (void)snprintf(folder, sizeof folder, "%s/../data/fonts", dirname(program));
    return fonts_open(folder, &sued_fonts, NULL) == GZ_OK;
}

/* --- motions ---------------------------------------------------------------------------------- */

static inline struct motion_suit_context suit_today(struct sued *x)
{
    static struct loan_facts  facts;
    static struct loaded_suit loaded;
    struct loan_history      *history = NULL;
    assert_ok(loan_history_read_records(&x->l, x->suit.matter_id, &facts));
    assert_ok(loan_history_build_from_records(&x->l, &facts, day_of_text(x->today), &history));
    loaded_suit_fini(&loaded);
    loaded = loaded_suit_init(x->l.bank, x->l.db, &x->suit);
    return (struct motion_suit_context){&x->l,  &x->suit, &loaded,
                                        &facts, history,  .today = day_of_text(x->today)};
}

static inline enum gz_err keep_why(struct sued *x, struct motion_suit_context *m, enum gz_err e,
                                   struct buf *why)
{
    (void)snprintf(x->why, sizeof x->why, "%.*s", (int)why->n,
                   why->n == 0 ? "" : (const char *)why->p);
    buf_fini(why);
    loan_history_free((struct loan_history **)&m->history);
    loan_facts_fini((struct loan_facts *)m->facts);
    loaded_suit_fini(m->loaded);
    return e;
}

/* x->text is the last one that was composed. */
static inline enum gz_err compose_of(struct sued *x, enum motion_kind kind, const json_t *answers)
{
    struct motion_suit_context m = suit_today(x);
    struct buf                 why = {0};
    json_t                    *text = NULL;
    const enum gz_err          e = motion_compose(&m, kind, answers, &text, &why);
    if (e == GZ_OK) json_decref(x->text);
    if (e == GZ_OK) x->text = text;
    return keep_why(x, &m, e, &why);
}

static inline enum gz_err try_compose(struct sued *x, enum motion_kind kind, const char *answers)
{
    DEFER(json_unref) json_t *said = json_of_quoted(answers);
    return compose_of(x, kind, said);
}

static inline void compose_motion(struct sued *x, enum motion_kind kind, const char *answers)
{
    const enum gz_err e = try_compose(x, kind, answers);
    if (e != GZ_OK) fail_msg("%d: %s", e, x->why);
}

/* A new reference. */
static inline json_t *form_of(struct sued *x, enum motion_kind kind)
{
    struct motion_suit_context m = suit_today(x);
    struct buf                 why = {0};
    json_t                    *form = NULL;
    if (keep_why(x, &m, motion_build_form(&m, kind, &form, &why), &why) != GZ_OK)
        fail_msg("%s", x->why);
    return form;
}

static inline void assert_says(const char *text, const char *words)
{
    if (text == NULL || strstr(text, words) == NULL) fail_msg("%s is not in: %s", words, text);
}

static inline void assert_refused(struct sued *x, enum motion_kind kind, const char *words)
{
    struct motion_suit_context m = suit_today(x);
    struct buf                 why = {0};
    json_t                    *form = NULL;
    assert_int_equal(keep_why(x, &m, motion_build_form(&m, kind, &form, &why), &why), GZ_CONFLICT);
    assert_says(x->why, words);
    assert_int_equal(try_compose(x, kind, "{}"), GZ_CONFLICT);
}

static inline void assert_misanswered(struct sued *x, enum motion_kind kind, const char *answers,
                                      const char *words)
{
    assert_int_equal(try_compose(x, kind, answers), GZ_MALFORMED);
    assert_says(x->why, words);
}

/* "": x->text still holds. */
static inline const char *why_stale(struct sued *x, enum motion_kind kind)
{
    struct motion_suit_context m = suit_today(x);
    struct buf                 why = {0};
    const enum gz_err e = keep_why(x, &m, motion_check_up_to_date(&m, kind, x->text, &why), &why);
    assert_int_equal(e, x->why[0] == 0 ? GZ_OK : GZ_CONFLICT);
    return x->why;
}

static inline const char *text_at(const struct sued *x, const char *path)
{
    const char *text = json_string_value(json_path_get(x->text, path));
    return text == NULL ? "" : text;
}

/* As JSON, until the next call. */
static inline const char *shown_at(const json_t *value, const char *path)
{
    static char  text[8192];
    const size_t n = json_dumpb(json_path_get(value, path), text, sizeof text - 1,
                                JSON_COMPACT | JSON_ENCODE_ANY);
    assert_true(n < sizeof text);
    text[n] = 0;
    for (char *c = text; *c != 0; c++)
        if (*c == '"') *c = '\'';
    return text;
}

/* With SHOTS=folder they are kept there, to be looked at. */
static inline enum gz_err put_paper(void *ctx, const struct motion_document_pdf *paper)
{
    static unsigned number;
    char            path[4096];
    assert_ok(pdf_count_pages(paper->pdf, &last_paper_pages));
    if (getenv("SHOTS") != NULL) {
        (void)snprintf(path, sizeof path, "%s/%02u-%s", getenv("SHOTS"), ++number, paper->name);
        assert_ok(file_replace(path, paper->pdf, 0600));
    }
    return filing_package_add_document(ctx, paper->court_category, paper->name, paper->pdf);
}

/* x->text goes to the court; state: as of store_filing. Returns its line, a new reference. */
static inline json_t *batch_upload_submit(struct sued *x, enum motion_kind kind, const char *state)
{
    DEFER(filing_package_fini) struct filing_package p = {0};
    p.filing = json_pack("{s:s}", "kind", motion_kind_code(kind));
    assert_ok(motion_render_each_document(&x->l, x->text, put_paper, &p));
    assert_ok(motion_add_data_to_package(&x->l, x->text, &p));
    store_filing(x, &p, state);
    return json_incref(p.filing);
}

static inline void repay_note(struct sued *x, const char *day, const char *principal,
                              const char *penalty)
{
    record_on(x->loan, day, "loan.repayment",
              "'note_no':'JJ-1','principal':'%s','interest':'%s','penalty':'%s'", principal,
              strcmp(day, "2025-03-13") == 0 ? "940.00" : "0.00", penalty);
    publish_all(x);
}
#define REPAY_PART(x) repay_note(x, "2025-03-13", "20000.00", "4245.00")
#define REPAY_ALL(x)  repay_note(x, "2025-03-13", "100000.00", "4245.00")

/* step: as of suit_manual_edits.h. */
static inline void mend_case(struct sued *x, const char *step)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    DEFER(json_unref) json_t *mending = json_pack("{s:[o]}", "steps", json_of_quoted(step));
    const char               *why;
    assert_ok(loan_facts_read_with_unpublished_records(x->l.bank, x->l.db, true, BYTES_LIT("HT-1"),
                                                       &f, &why));
    assert_ok(suit_manual_edits_add(x->l.bank, x->l.db, &f, &x->officer, clock_now(), mending));
}
