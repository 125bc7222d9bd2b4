/* Loans with dated records in a bank with the installed kinds. Each lends 100,000.00 at 3.6 %,
 * which is 10.00 a day. JSON is written with ' for ". */
#pragma once
#include "app/installed_fixture.h"
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"
#include "host/json_member.h"
#include "host/json_ref.h"

#define LIN  "379999198307262646"
#define ZHOU "379999196504102650"

static unsigned life_events_sent; /* the last record has the event number E and this */

static inline json_t *json_of_quoted(const char *quoted)
{
    char text[1024];
    (void)snprintf(text, sizeof text, "%s", quoted);
    for (char *c = text; *c != 0; c++)
        if (*c == '\'') *c = '"';
    json_t *value = json_loads(text, 0, NULL);
    assert_non_null(value);
    return value;
}

static inline struct date day_of_text(const char *text)
{
    struct date day;
    assert_ok(date_decode(bytes_str(text), &day));
    return day;
}

struct test_loan {
    struct installed_bank *b;
    const char            *no;
};

[[gnu::format(printf, 4, 5)]] static inline void record_on(struct test_loan x, const char *day,
                                                           const char *kind, const char *format,
                                                           ...)
{
    char    own[1024], fields[1100], event[16];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(own, sizeof own, format, arguments);
    va_end(arguments);
    (void)snprintf(fields, sizeof fields, "'occurred_at':'%s 10:00:00',%s", day, own);
    (void)snprintf(event, sizeof event, "E%u", ++life_events_sent);
    const char *result =
        take(x.b, event, kind, x.no, fields, strcmp(kind, "loan.contract") == 0 ? PDF_FILE : "");
    if (strcmp(result, "accepted") != 0) fail_msg("%s: %s %s", kind, result, x.b->codes);
}

static inline void record_contract(struct test_loan x, const char *day, const char *end,
                                   const char *sub_branch)
{
    record_on(
        x, day, "loan.contract",
        "'borrower.kind':'小微企业主','borrower.name':'林晓岚','borrower.id_type':'居民身份证',"
        "'borrower.id_number':'" LIN "','borrower.phone':'15400000001','amount':'100000.00',"
        "'rate':'3.6','term.start':'%s','term.end':'%s','repayment_method':'利随本清',"
        "'sub_branch':'%s'",
        day, end, sub_branch);
}

static inline void record_drawdown(struct test_loan x, const char *day, const char *note,
                                   const char *end)
{
    record_on(x, day, "loan.drawdown",
              "'note_no':'%s','amount':'100000.00','payee.account':'6200000000000000001',"
              "'rate':'3.6','term.end':'%s'",
              note, end);
}

/* more: further fields, each behind a comma. */
static inline void record_guarantor(struct test_loan x, const char *day, const char *more)
{
    record_on(x, day, "loan.party",
              "'role':'保证人','name':'周建','id_type':'居民身份证','id_number':'" ZHOU "'%s",
              more);
}

static inline void record_notice(struct test_loan x, const char *day, const char *kind,
                                 const char *delivery, const char *more)
{
    record_on(
        x, day, "loan.notice",
        "'notice_no':'N%u','notice_kind':'%s','channel':'信函','amount':'1.00','delivery':'%s'%s",
        life_events_sent, kind, delivery, more);
}

static inline void record_repayment(struct test_loan x, const char *day, const char *principal,
                                    const char *interest, const char *more)
{
    record_on(x, day, "loan.repayment",
              "'note_no':'JJ-1','principal':'%s','interest':'%s','penalty':'0.00'%s", principal,
              interest, more);
}

static inline int64_t id_of_loan(struct test_loan x)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    assert_ok(loan_facts_read_contract(&x.b->f.bank, x.b->f.db, true, bytes_str(x.no), &f));
    return f.matter_id;
}
