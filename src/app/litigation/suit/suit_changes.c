#include "app/litigation/suit/suit_changes.h"

#include "app/litigation/brought/loan_collected.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/suit_difference.h"
#include "app/litigation/suit/suit_settings.h"
#include "app/litigation/suit/suit_text.h"
#include "app/litigation/suit/taken_suit.h"
#include "app/loan/join_matters.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "store/evidence/matter.h"
#include "store/litigation/loan_news.h"

void suit_changes_fini(struct suit_changes *c)
{
    json_decref(c->rows);
    json_decref(c->borrower);
    *c = (struct suit_changes){0};
}

/* --- the loan at one moment ------------------------------------------------------------------- */

/* What both compositions share. */
struct recounting {
    const struct litigation *l;
    struct matter            matter;
    struct date              cutoff; /* the draft's, as the next */
    json_t                  *costs;
};

static bool is_about_the_loan(enum gz_err e)
{
    return e == GZ_MISSING || e == GZ_MALFORMED || e == GZ_LIMIT;
}

static struct date day_after_repayments(const struct loan_facts *f, struct date least)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        struct date                  day;
        if (record_holds(f, r, "loan.repayment") &&
            loan_day(loan_fact(f, r, "occurred_at"), &day) == GZ_OK &&
            date_to_days(day) >= date_to_days(least))
            least = date_of_days(date_to_days(day) + 1);
    }
    return least;
}

/* No claim ends before a repayment: then it is counted until the day after. */
static enum gz_err recount_claim(const struct recounting *x, struct loan_state *s,
                                 struct loan_claim *out)
{
    const enum gz_err e =
        loan_claim_make(&s->facts, suit_settings_terms(x->l->settings, &s->facts),
                        day_after_repayments(&s->facts, x->cutoff), x->costs, out, &s->why_not);
    s->result = json_incref(out->answer);
    s->is_settled = out->counted.standing == LOAN_IN_ORDER;
    return is_about_the_loan(e) ? GZ_OK : e;
}

/* Parties and contract are composed also where there is no claim. */
static enum gz_err read_state(const struct recounting *x, uint64_t seq, struct loan_state *out)
{
    const struct litigation                 *l = x->l;
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    DEFER(json_unref) json_t                *collected = NULL;
    const enum gz_err                        read =
        loan_facts_read_until(l->bank, l->db, bytes_str(x->matter.handle), seq, &out->facts);
    if (read == GZ_LIMIT) return buf_add_str(&out->why_not, "记录或借据过多，不能再核对");
    TRY(read);
    TRY(recount_claim(x, out, &claim));
    TRY(loan_collected(l, &out->facts, &collected));
    const enum gz_err e = suit_compose(&out->facts, &claim, l->settings, collected, NULL, x->cutoff,
                                       &out->suit, &out->why_not);
    return is_about_the_loan(e) ? GZ_OK : e;
}

/* --- what has changed ------------------------------------------------------------------------- */

static enum gz_err compare_states(const struct recounting *x, uint64_t seq,
                                  struct suit_changes *out)
{
    DEFER(loan_state_fini) struct loan_state then = {0}, now = {0};
    DEFER(json_unref) json_t                *rows = json_array();
    DEFER(json_unref) json_t                *summary = json_object();
    TRY(read_state(x, seq, &then));
    TRY(read_state(x, out->seq, &now));
    TRY(suit_difference_find(&then, &now, rows));
    if (json_array_size(rows) == 0) return GZ_OK;
    suit_set_summary(summary, now.suit);
    out->rows = json_incref(rows);
    out->borrower = json_incref(json_object_get(summary, "borrower"));
    out->is_settled = now.is_settled;
    return GZ_OK;
}

enum gz_err suit_changes_since(const struct litigation *l, const struct suit *s, uint64_t seq,
                               struct suit_changes *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct recounting                x = {.l = l};
    struct loan_news                 news;
    TRY(loan_news_behind(l->db, s->matter_id, seq, &news));
    *out = (struct suit_changes){.seq = news.seq == 0 ? seq : news.seq};
    if (news.seq == 0 || seq == 0) return GZ_OK;
    TRY(suit_text_open(l->bank, l->db, s, &text));
    DEFER(json_unref) json_t *draft = json_loadb((const char *)text.p, text.n, 0, NULL);
    const char               *cutoff = json_string_value(json_path_get(draft, "claim/cutoff"));
    if (cutoff == NULL || suit_is_taken_over(draft)) return GZ_OK;
    TRY(date_decode(bytes_str(cutoff), &x.cutoff));
    x.costs = json_path_get(draft, "claim/costs");
    TRY(matter_get_id(l->db, s->matter_id, &x.matter));
    return compare_states(&x, seq, out);
}

enum gz_err suit_seen_seq(const struct litigation *l, const struct suit *s, uint64_t *out)
{
    struct loan_news then;
    TRY(suit_seen_open(l->bank, l->db, s, out));
    if (*out != 0) return GZ_OK;
    TRY(loan_news_until(l->db, s->matter_id, s->drafted_ms, &then));
    *out = then.seq;
    return GZ_OK;
}

enum gz_err suit_changes_find(const struct litigation *l, const struct suit *s,
                              struct suit_changes *out)
{
    uint64_t seen = 0;
    TRY(suit_seen_seq(l, s, &seen));
    return suit_changes_since(l, s, seen, out);
}

enum gz_err suit_changes_set(const struct suit_changes *c, json_t *to)
{
    if (c->rows == NULL) return GZ_OK;
    return json_object_set(to, "changes", c->rows) == 0 &&
                   json_object_set_new(to, "is_settled", json_boolean(c->is_settled)) == 0
               ? GZ_OK
               : GZ_MEMORY;
}

/* --- before an act ---------------------------------------------------------------------------- */

enum gz_err suit_check_unchanged(const struct litigation *l, const struct suit *s, uint64_t *seq,
                                 struct buf *why)
{
    DEFER(suit_changes_fini) struct suit_changes c = {0};
    TRY(join_matters_all(l->bank, l->db));
    TRY(suit_changes_find(l, s, &c));
    *seq = c.seq;
    if (c.rows == NULL) return GZ_OK;
    TRY(buf_add_str(why, "起草以后记录有变："));
    TRY(suit_difference_say(c.rows, why));
    TRY(buf_add_str(why, c.is_settled ? "。已经没有逾期未还的款项：请放弃起诉，法院已收的请撤诉"
                                      : "。请重新起草，再由另一人复核"));
    return GZ_CONFLICT;
}

enum gz_err suit_check_no_news(struct db *db, const struct suit *s, uint64_t seq, struct buf *why)
{
    struct loan_news news;
    TRY(loan_news_behind(db, s->matter_id, seq, &news));
    if (news.seq == 0) return GZ_OK;
    TRY(buf_add_str(why, "这笔贷款刚来了新的记录，还没有核对：请再办一次"));
    return GZ_BUSY;
}
