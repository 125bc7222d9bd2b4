/* A suit "S" over the loan of life_fixture.h, with filings as the bank stores them. Days are of
 * 2025. */
#pragma once
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/filing/resubmit_filings_lost_by_court.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/life_fixture.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "store/people/user_account.h"

#define AT(day)                "'2025-" day "T10:00:00+08:00'"
#define ENTRY(code, day, more) "{'code':'" code "','at':" AT(day) more "}"
#define STATUS(state, day, entries)                                                                \
    "{'state':'" state "','received_at':" AT(day) ",'docket':[" entries "]}"
#define PERSON(name, number) "{'role':'defendant','name':'" name "','id_number':'" number "'}"
#define AGAINST(people)      "'participants':[{'role':'plaintiff'}," people "]"
#define BOTH                 AGAINST(PERSON("林晓岚", LIN) "," PERSON("周建", ZHOU))

struct sued {
    struct test_loan loan;
    struct suit      suit;
};
static inline void sued_fini(struct sued *x)
{
    suit_fini(&x->suit);
}

/* quoted: what the suit says. */
static inline struct sued draft_suit_saying(void **state, const char *quoted)
{
    struct sued    x = {{*state, "HT-1"}, {.reference = "S", .state = SUIT_APPROVED, .version = 1}};
    struct db     *db = x.loan.b->f.db;
    struct account a = {
        .name = "a", .role = ROLE_OFFICER, .person = "x", .branch = "x", .password = "x"};
    DEFER(json_unref) json_t *text = json_of_quoted(quoted);
    record_contract(x.loan, "2024-03-01", "2024-06-03", "一支行");
    record_drawdown(x.loan, "2024-03-01", "JJ-1", "2024-06-03");
    record_guarantor(x.loan, "2024-03-01", "");
    x.suit.matter_id = id_of_loan(x.loan);
    assert_ok(suit_content_encrypt(&x.loan.b->f.bank, db,
                                   &(struct suit_stored_content){.suit = text}, &x.suit));
    assert_ok(db_begin(db));
    assert_ok(account_add(db, &a));
    x.suit.drafted_by = a.id;
    assert_ok(suit_add(db, &x.suit));
    assert_ok(db_commit(db));
    return x;
}

static inline void set_quoted(struct buf *to, const char *quoted)
{
    to->n = 0;
    for (const char *c = quoted; *c != 0; c++)
        assert_ok(buf_add_byte(to, *c == '\'' ? '"' : (uint8_t)*c));
}

/* "S" is the suit, "A…" an amendment, any other a supplement. status "": it is on its way. */
static inline void add_filing(const struct sued *x, const char *reference, const char *line,
                              const char *status)
{
    struct db                       *db = x->loan.b->f.db;
    DEFER(buf_fini) struct buf       text = {0};
    DEFER(filing_fini) struct filing f = {.matter_id = x->suit.matter_id,
                                          .suit_id = x->suit.id,
                                          .filed_by = x->suit.drafted_by,
                                          .approved = x->suit.content_hash,
                                          .context.state =
                                              status[0] == 0 ? FILING_SENT : FILING_FILED};
    (void)snprintf(f.reference, sizeof f.reference, "%s", reference);
    (void)snprintf(f.kind, sizeof f.kind, "%s",
                   reference[1] == 0     ? "first_instance"
                   : reference[0] == 'A' ? "amendment"
                                         : "supplement");
    set_quoted(&text, line);
    set_quoted(&f.status, status);
    assert_ok(filing_encrypt_serialised(&x->loan.b->f.bank, db, &f, buf_bytes(&text),
                                        &(struct filing_package){0}));
    assert_ok(db_begin(db));
    assert_ok(filing_add(db, &f));
    assert_ok(db_commit(db));
}

enum court_memory { COURT_KNOWS_ALL, COURT_HAS_LOST };
static inline void set_status(const struct sued *x, enum court_memory memory, const char *status)
{
    struct db                       *db = x->loan.b->f.db;
    DEFER(filing_fini) struct filing f = {0};
    assert_ok(db_begin(db));
    assert_ok(filing_get(db, BYTES_LIT("S"), &f));
    if (memory == COURT_HAS_LOST) assert_ok(filing_mark_lost_by_court(db, &f));
    set_quoted(&f.status, status);
    assert_ok(filing_update(db, &f));
    assert_ok(db_commit(db));
}
