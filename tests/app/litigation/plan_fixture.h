/* Plans as the previous release stored them. */
#pragma once
#include "app/litigation/life_fixture.h"
#include "app/litigation/settlement/refresh_settlement_status.h"
#include "app/record/loan_text_encryption.h"
#include "store/litigation/loan_settlement_row.h"

/* The plan was offered and agreed on `made_on`, and has one instalment. */
static inline void store_old_plan(const struct litigation_context *l, int64_t loan_id,
                                  enum settlement_state state, const char *made_on,
                                  const char *due_on, int sum_fen)
{
    DEFER(buf_fini) struct buf sealed = {0};
    const int                  made = days_since_1970_or_zero(day_of_text(made_on));
    char                       offer[256], text[1024];
    (void)snprintf(offer, sizeof offer,
                   "{'number':1,'plan':[{'on':%d,'amount':%d}],'sum':%d,'owed':%d,'paid_before':0,"
                   "'made_on':%d,'customer':true,'bank':true}",
                   days_since_1970_or_zero(day_of_text(due_on)), sum_fen, sum_fen, sum_fen, made);
    (void)snprintf(text, sizeof text,
                   "{'state':%d,'newest':%s,'agreed':%s,'agreed_on':%d,'has_news':%s,'moves':[]}",
                   (int)state, offer, offer, made, state == SETTLEMENT_AGREED ? "false" : "true");
    for (char *c = text; *c != 0; c++)
        if (*c == '\'') *c = '"';
    assert_ok(loan_text_encrypt(l->bank, l->db, loan_id, BYTES_LIT("settlement"), bytes_str(text),
                                &sealed));
    assert_ok(db_begin(l->db));
    assert_ok(settlement_row_put(
        l->db, &(struct settlement_row){loan_id, state, SETTLEMENT_NOT_ENDED,
                                        .encrypted_settlement = buf_bytes(&sealed)}));
    assert_ok(db_commit(l->db));
}
