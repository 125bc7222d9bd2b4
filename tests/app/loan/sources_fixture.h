/* A bank with the installed kinds, to which several sources send records of loans. */
#pragma once
#include "app/installed_fixture.h"
#include "app/loan/loan_facts_from_records.h"

#define LIN  "379999198307262646"
#define ZHOU "379999196504102650"

/* Who sends it, under which event number, and how he types the contract's number. */
struct sent {
    const char *source, *event, *number;
};

/* As take of installed_fixture.h; the fields are printed. */
[[gnu::format(printf, 4, 5)]] static inline const char *send_item(struct installed_bank *b,
                                                                  struct sent s, const char *kind,
                                                                  const char *format, ...)
{
    char               fields[1024], text[2048];
    struct intake_item item;
    va_list            arguments;
    va_start(arguments, format);
    (void)vsnprintf(fields, sizeof fields, format, arguments);
    va_end(arguments);
    (void)snprintf(text, sizeof text,
                   "{'event_number':'%s','source':'%s','kind':'%s','matter':'%s','fields':{"
                   "'contract_no':'%s','occurred_at':'2026-01-05 10:00:00',%s},'files':[%s]}",
                   s.event, s.source, kind, s.number, s.number, fields,
                   strcmp(kind, "loan.contract") == 0 ? PDF_FILE : "");
    for (char *c = text; *c != 0; c++)
        if (*c == '\'') *c = '"';
    assert_ok(json_item_read(b->reader, bytes_str(text), 0, clock_now(), NULL, &item));
    if (item.defects_n > 0) fail_msg("%s: %s", s.event, item.defects[0].hint);
    assert_ok(db_begin(b->f.db));
    assert_ok(record_make(&b->f.bank, b->f.db, &item, 0, clock_now(), &b->answer));
    assert_ok(db_commit(b->f.db));
    if (b->answer.code != NULL) return b->answer.code;
    return b->answer.result == INTAKE_ACCEPTED ? "accepted" : "repeated";
}

#define ACCEPTED(call) assert_string_equal(call, "accepted")

static inline const char *send_contract(struct installed_bank *b, struct sent s, const char *who,
                                        const char *sub_branch)
{
    return send_item(b, s, "loan.contract",
                     "'borrower.kind':'小微企业主','borrower.name':'林晓岚','borrower.id_type':"
                     "'居民身份证','borrower.id_number':'%s','borrower.phone':'15400000001',"
                     "'amount':'9.00','rate':'3.6','term.start':'2026-01-05','term.end':"
                     "'2027-01-05','repayment_method':'等额本金','sub_branch':'%s'",
                     who, sub_branch);
}

static inline const char *send_drawdown(struct installed_bank *b, struct sent s, const char *note)
{
    return send_item(b, s, "loan.drawdown",
                     "'note_no':'%s','amount':'9.00','payee.account':'6200000000000000001',"
                     "'rate':'3.6','term.end':'2027-01-05'",
                     note);
}

static inline const char *send_repayment(struct installed_bank *b, struct sent s, const char *note)
{
    return send_item(b, s, "loan.repayment",
                     "'note_no':'%s','principal':'1.00','interest':'0.00','penalty':'0.00'", note);
}

static inline const char *send_correction(struct installed_bank *b, struct sent s,
                                          const char *event, const char *field, const char *value)
{
    return send_item(b, s, "evidence.correction",
                     "'corrects':'%s','field':'%s','value':'%s','reason':'录错'", event, field,
                     value);
}

static inline const char *send_note(struct installed_bank *b, struct sent s, const char *about)
{
    return send_item(b, s, "evidence.note", "'about':'%s','reason':'其他','note':'已核对'", about);
}
