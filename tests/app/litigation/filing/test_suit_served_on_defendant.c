/* Which of a loan's suits a defendant sees, and in which text: never what the bank alone has. */
#include "app/litigation/filing/suit_served_on_defendant.h"

#include "app/litigation/life_fixture.h"
#include "app/litigation/suit/filing_encryption.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "store/people/user_account.h"

#define ENTRY(code, day) "{'code':'" code "','at':'2025-" day "T10:00:00+08:00','party':2}"
#define STATUS(state, entries)                                                                     \
    "{'state':'" state "','received_at':'2025-03-03T10:00:00+08:00','docket':[" entries "]}"
#define LINE "{'participants':[{'role':'plaintiff'},{'role':'defendant','id_number':'" LIN "'}]}"

struct sued_loan {
    const struct bank *bank;
    struct db         *db;
    int64_t            id, officer;
};

static struct sued_loan open_loan(void **state)
{
    const struct test_loan loan = {*state, "HT-1"};
    struct account         a = {
        .name = "a", .role = ROLE_OFFICER, .person = "x", .branch = "x", .password = "x"};
    record_contract(loan, "2024-03-01", "2024-06-03", "一支行");
    assert_ok(db_begin(loan.b->f.db));
    assert_ok(account_add(loan.b->f.db, &a));
    assert_ok(db_commit(loan.b->f.db));
    return (struct sued_loan){&loan.b->f.bank, loan.b->f.db, id_of_loan(loan), a.id};
}

/* A new suit, or one that is drafted anew. */
static void draft_for(const struct sued_loan *x, struct suit *s, const char *total)
{
    DEFER(json_unref) json_t *text =
        json_pack("{s:[{s:s}], s:{s:s}}", "defendants", "id_number", LIN, "result", "total", total);
    s->matter_id = x->id;
    s->drafted_by = x->officer;
    s->state = SUIT_APPROVED;
    s->version++;
    s->encrypted_draft.n = 0;
    assert_ok(suit_content_encrypt(x->bank, x->db, &(struct suit_stored_content){.suit = text}, s));
    assert_ok(db_begin(x->db));
    if (s->id != 0) assert_ok(suit_save_copy_of_reviewed_draft(x->db, s->id));
    assert_ok(s->id == 0 ? suit_add(x->db, s) : suit_update(x->db, s));
    assert_ok(db_commit(x->db));
}

static void add_unquoted(struct buf *to, const char *quoted)
{
    for (const char *c = quoted; *c != 0; c++)
        assert_ok(buf_add_byte(to, *c == '\'' ? '"' : (uint8_t)*c));
}

/* status "": it is on its way. */
static void file_for(const struct sued_loan *x, const struct suit *s, const char *kind,
                     const char *line, const char *status)
{
    static unsigned                  filed;
    DEFER(buf_fini) struct buf       text = {0};
    DEFER(filing_fini) struct filing f = {.matter_id = x->id,
                                          .suit_id = s->id,
                                          .filed_by = x->officer,
                                          .approved = s->content_hash,
                                          .context.state =
                                              status[0] == 0 ? FILING_SENT : FILING_FILED};
    (void)snprintf(f.reference, sizeof f.reference, "F%u", ++filed);
    (void)snprintf(f.kind, sizeof f.kind, "%s", kind);
    add_unquoted(&text, line);
    add_unquoted(&f.status, status);
    assert_ok(filing_encrypt_data(x->bank, x->db, &f, buf_bytes(&text)));
    assert_ok(db_begin(x->db));
    assert_ok(filing_add(x->db, &f));
    assert_ok(db_commit(x->db));
}

/* Reference, stage, claim, how many amendments, and the stage of an earlier suit. */
static void assert_seen(const struct sued_loan *x, const char *expected)
{
    DEFER(suit_served_on_defendant_fini) struct suit_served_on_defendant s = {0};
    const struct person_viewing_suit who = {.id_number = BYTES_LIT(LIN), .today = {2025, 12, 1}};
    char                             text[256];
    assert_ok(find_suit_served_on_defendant(x->bank, x->db, x->id, &who, &s));
    (void)snprintf(
        text, sizeof text, "%s %s %s %zu %s", s.reference,
        defendant_case_stage_name(s.party_status.stage), json_member_str(s.case_updates, "total"),
        json_array_size(json_object_get(s.case_updates, "amendments")),
        s.earlier_served_on.year == 0 ? "-" : defendant_case_stage_name(s.earlier_stage));
    assert_string_equal(text, expected);
}

static void he_reads_what_the_court_has_and_no_draft(void **state)
{
    const struct sued_loan       x = open_loan(state);
    DEFER(suit_fini) struct suit s = {.reference = "A"};
    draft_for(&x, &s, "100.00");
    file_for(&x, &s, "first_instance", LINE, STATUS("accepted", ENTRY("served", "03-10")));
    draft_for(&x, &s, "90.00");
    file_for(&x, &s, "supplement", "{}", "");
    file_for(&x, &s, "amendment", "{'amount':'80.00'}", "");
    assert_seen(&x, "A waiting 100.00 0 -");
    file_for(&x, &s, "supplement", "{}", STATUS("accepted", ""));
    assert_seen(&x, "A waiting 90.00 0 -");
    file_for(&x, &s, "amendment", "{'amount':'70.00'}", STATUS("accepted", ""));
    assert_seen(&x, "A waiting 70.00 1 -");
}

static void a_new_suit_waits_for_its_own_service(void **state)
{
    const struct sued_loan       x = open_loan(state);
    DEFER(suit_fini) struct suit first = {.reference = "A"}, unserved = {.reference = "B"},
                                 served = {.reference = "C"};
    draft_for(&x, &first, "100.00");
    file_for(&x, &first, "first_instance", LINE, STATUS("withdrawn", ENTRY("served", "03-10")));
    draft_for(&x, &unserved, "110.00");
    file_for(&x, &unserved, "first_instance", LINE,
             STATUS("accepted", ENTRY("service_failed", "06-10")));
    assert_seen(&x, "A withdrawn 100.00 0 -");
    draft_for(&x, &served, "120.00");
    file_for(&x, &served, "first_instance", LINE, STATUS("accepted", ENTRY("served", "11-28")));
    assert_seen(&x, "C served 120.00 0 withdrawn");
}

static void who_is_joined_sees_the_suit_from_his_own_service(void **state)
{
#define JOINING                                                                                    \
    "{'participants':[{'role':'plaintiff'},{'role':'defendant','id_number':'" LIN "'},"            \
    "{'role':'defendant','name':'周建','id_number':'" ZHOU "'}]}"
#define SERVED_ON_JOINED "{'code':'served','at':'2025-11-28T10:00:00+08:00','party':3}"
    const struct sued_loan           x = open_loan(state);
    const struct person_viewing_suit who = {BYTES_LIT(ZHOU), .today = {2025, 12, 1},
                                            .defendant_role = "guarantor"};
    DEFER(suit_served_on_defendant_fini) struct suit_served_on_defendant seen = {0};
    DEFER(suit_fini) struct suit unserved = {.reference = "A"}, served = {.reference = "B"};
    draft_for(&x, &unserved, "100.00");
    file_for(&x, &unserved, "first_instance", LINE, STATUS("accepted", ENTRY("served", "03-10")));
    file_for(&x, &unserved, "amendment", JOINING, STATUS("accepted", ""));
    assert_int_equal(find_suit_served_on_defendant(x.bank, x.db, x.id, &who, &seen), GZ_MISSING);
    draft_for(&x, &served, "100.00");
    file_for(&x, &served, "first_instance", LINE, STATUS("accepted", SERVED_ON_JOINED));
    file_for(&x, &served, "amendment", JOINING, STATUS("accepted", ""));
    assert_ok(find_suit_served_on_defendant(x.bank, x.db, x.id, &who, &seen));
    assert_string_equal(seen.reference, "B");
    assert_true(seen.party_status.may_answer);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(he_reads_what_the_court_has_and_no_draft),
        INSTALLED_TEST(a_new_suit_waits_for_its_own_service),
        INSTALLED_TEST(who_is_joined_sees_the_suit_from_his_own_service)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
