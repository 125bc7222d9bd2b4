#include "api/litigation/suit/suit_view.h"

#include <stdlib.h>
#include <string.h>

#include "api/litigation/case_json.h"
#include "app/docket.h"
#include "app/docket_words.h"
#include "app/litigation/board/suit_overview.h"
#include "app/litigation/board/suit_stage.h"
#include "app/litigation/board/suit_standing.h"
#include "app/litigation/brought/collected_facts.h"
#include "app/litigation/brought/loan_collected.h"
#include "app/litigation/draft/check_suit.h"
#include "app/litigation/draft/screen_loan.h"
#include "app/litigation/draft/suit_papers.h"
#include "app/litigation/draft/suit_sources.h"
#include "app/litigation/filing/asked_supplement.h"
#include "app/litigation/filing/changed_filing.h"
#include "app/litigation/filing/review_suit.h"
#include "app/litigation/history/debt_json.h"
#include "app/litigation/history/entered_events.h"
#include "app/litigation/suit/corrected_suit.h"
#include "app/litigation/suit/suit_evidence.h"
#include "app/litigation/suit/suit_text.h"
#include "app/loan/loan_claim.h"
#include "app/loan/loan_reach.h"
#include "base/beijing.h"
#include "core/json.h"
#include "document/complaint_docx.h"
#include "document/paper_page.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "litigation/working_day.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/court_feed.h"
#include "store/litigation/filing.h"

void suit_view_fini(struct suit_view *v)
{
    suit_fini(&v->s);
    loan_facts_fini(&v->facts);
    json_decref(v->row);
    *v = (struct suit_view){0};
}

/* --- opening ---------------------------------------------------------------------------------- */

/* By its reference, or as that of a loan; one whose first draft never came to its end is none. */
static enum gz_err find_suit(struct db *db, struct bytes id, struct suit *s, struct matter *m)
{
    enum gz_err e = suit_get(db, id, s);
    int64_t     matter_id = s->matter_id;
    if (e == GZ_MISSING) {
        TRY(search_matter(db, id, &matter_id));
        e = suit_of_matter(db, matter_id, s);
    }
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (s->state == SUIT_DRAFTING) {
        suit_fini(s);
        *s = (struct suit){0};
    }
    return matter_get_id(db, matter_id, m);
}

/* What could be drafted today. */
static enum gz_err screen_view(const struct litigation *l, const char *handle, struct time now,
                               struct suit_view *v, struct buf *why)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    TRY(loan_screen(l, false, bytes_str(handle), NULL, date_in_beijing(now), &s, why));
    if (s.suit != NULL) TRY(suit_check_rules(s.suit, true, &s.findings));
    v->row = json_pack("{s:s, s:s, s:s, s:i, s:s, s:O?, s:O?}", "reference", "", "state", "none",
                       "label", "尚未起草", "version", 0, "note", "", "findings", s.findings.list,
                       "suit", s.suit);
    if (v->row == NULL) return GZ_MEMORY;
    if (s.suit != NULL) suit_set_summary(v->row, s.suit);
    v->facts = s.facts;
    s.facts = (struct loan_facts){0};
    return GZ_OK;
}

static enum gz_err read_view(const struct litigation *l, const char *handle, struct suit_view *v,
                             struct buf *why)
{
    const char       *sentence = "";
    const enum gz_err e =
        loan_facts_read(l->bank, l->db, false, bytes_str(handle), &v->facts, &sentence);
    if (e != GZ_OK) (void)buf_add_str(why, sentence);
    TRY(e);
    return case_show_json(l, bytes_str(v->s.reference), false, &v->row, why);
}

enum gz_err suit_view_open(const struct litigation *l, const struct permit *permit, struct bytes id,
                           struct time now, struct suit_view *out, struct buf *why)
{
    DEFER(suit_view_fini) struct suit_view v = {.today = date_in_beijing(now)};
    struct matter                          m;
    enum gz_err                            e = find_suit(l->db, id, &v.s, &m);
    /* Of a destroyed loan there is only to tell that it was. */
    if (e == GZ_OK && !matter_is_erased(&m)) e = loan_admit(l->bank, l->db, permit, m.id);
    if (e == GZ_MISSING) (void)buf_add_str(why, "案件不存在，或属于其他支行");
    TRY(e);
    TRY(v.s.id == 0 ? screen_view(l, m.handle, now, &v, why) : read_view(l, m.handle, &v, why));
    *out = v;
    v = (struct suit_view){0};
    return GZ_OK;
}

bool suit_view_has_record(const struct suit_view *v, struct bytes id)
{
    for (size_t i = 0; i < v->facts.rows.records_n; i++)
        if (bytes_eq(v->facts.rows.records[i].id, id)) return true;
    return false;
}

/* --- the claim ------------------------------------------------------------------------------ */

/* Of the calculation's steps, by their kind: {"interest":"2349.00", …}. That of payments has no
 * minus. */
static enum gz_err set_sums(const struct suit_view *v, json_t *page)
{
    const json_t *result = json_object_get(json_object_get(v->row, "suit"), "result");
    const json_t *steps = json_object_get(result, "steps");
    json_t       *sums = json_object();
    json_object_set_new(page, "sums", sums);
    for (size_t i = 0; i < json_array_size(steps); i++) {
        const json_t *step = json_array_get(steps, i);
        const char   *kind = json_string_value(json_object_get(step, "kind"));
        const char   *text = json_string_value(json_object_get(step, "amount"));
        struct money  amount = {0}, sum = {0};
        if (kind == NULL || text == NULL) return GZ_CORRUPT;
        TRY(money_decode(bytes_str(text + (text[0] == '-')), &amount));
        const char *before = json_string_value(json_object_get(sums, kind));
        if (before != NULL) TRY(money_decode(bytes_str(before), &sum));
        TRY(money_add(sum, amount, &sum));
        json_object_set_new(sums, kind, json_of_money(sum));
    }
    return GZ_OK;
}

/* --- how it came about ------------------------------------------------------------------------ */

struct act_listing {
    struct db  *db;
    const char *reference;
    json_t     *list;
};

static const char *words_of_act(struct bytes action)
{
    static const char *const words[][2] = {
        {"suit_drafted", "起草"},
        {"suit_approved", "复核通过"},
        {"suit_returned", "退回起草人"},
        {"suit_dropped", "放弃起诉"},
        {"suit_filed", "提交法院"},
        {"suit_filed_again", "按原内容再次提交法院"},
        {"suit_taken_over", "依法院清单接管"},
        {"suit_change_reasoned", "记录有变更，说明按原内容继续的理由"},
        {"suit_change_confirmed", "确认按原内容继续"}};
    for (size_t i = 0; i < COUNT_OF(words); i++)
        if (bytes_eq(action, bytes_str(words[i][0]))) return words[i][1];
    return NULL;
}

static enum gz_err add_act(void *ctx, int64_t id, const struct audit *a)
{
    const struct act_listing *x = ctx;
    const char               *what = words_of_act(a->action);
    struct account            by;
    char                      at[TIME_TEXT_SIZE];
    (void)id;
    if (what == NULL || !bytes_starts(a->detail, bytes_str(x->reference))) return GZ_OK;
    const enum gz_err e = account_get(x->db, a->who, &by);
    const struct time then = {.s = a->at_ms / 1000};

    json_t *event = json_pack(
        "{s:s, s:s%, s:s, s:s, s:s}", "at", time_encode(then, BEIJING_MINUTES, at), "code",
        a->action.p, a->action.n, "what", what, "tone", "", "by", e == GZ_OK ? by.person : "");
    return json_array_append_new(x->list, event) == 0 ? GZ_OK : GZ_MEMORY;
}

struct docket_listing {
    const json_t *labels;
    json_t       *list;
};

static enum gz_err add_docket(void *ctx, const struct filing *f)
{
    const struct docket_listing *x = ctx;
    /* What became of a supplement is no news of the suit: "accepted" says that it was taken. */
    if (strcmp(f->kind, "first_instance") != 0) return GZ_OK;
    DEFER(json_unref)
    json_t *status =
        f->status.n == 0 ? NULL : json_loadb((const char *)f->status.p, f->status.n, 0, NULL);
    DEFER(docket_fini) struct docket d = {0};
    TRY(docket_decode(status, &d));
    for (const struct docket_entry *e = d.all; e < d.all + d.all_n; e++) {
        /* This list shows when an entry was recorded, which is not the time of the hearing. */
        const char *words =
            e->code == DOCKET_HEARING ? "排定开庭" : docket_entry_words(x->labels, e);
        if (words[0] == 0) continue;
        json_t *event = json_pack("{s:O, s:s+, s:s, s:s}", "at",
                                  json_object_get(docket_stored(status, e), "at"), "what", words,
                                  docket_struck_mark(e), "tone", "", "by", "法院");
        if (json_array_append_new(x->list, event) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

static enum gz_err add_court_history(struct db *db, int64_t suit_id, json_t *list)
{
    DEFER(court_feed_fini) struct court_feed feed = {0};
    TRY(court_feed_get(db, &feed));
    DEFER(json_unref)
    json_t *rules =
        feed.policy.n == 0 ? NULL : json_loadb((const char *)feed.policy.p, feed.policy.n, 0, NULL);
    struct docket_listing x = {json_object_get(rules, "labels"), list};
    return filing_of_suit(db, suit_id, add_docket, &x);
}

static enum gz_err set_history(const struct litigation *l, const struct suit_view *v, json_t *page)
{
    json_t *list = NULL;
    TRY(suit_loan_history(&v->facts, json_object_get(v->row, "suit"), &list));
    json_object_set_new(page, "history", list);
    struct act_listing x = {l->db, v->s.reference, list};
    if (v->s.id == 0) return GZ_OK;
    TRY(audit_list_matter(l->db, bytes_str(v->facts.matter), add_act, &x));
    return add_court_history(l->db, v->s.id, list);
}

/* --- what he may do --------------------------------------------------------------------------- */

static const char outdated[] = "起草后记录有变更：重新起草前，不能复核或提交。";

static bool is_waiting_for_papers(const struct suit_view *v, const struct suit_standing *at)
{
    return suit_wants_new_papers(at) && !suit_has_new_papers(&v->s, at);
}

static bool is_outdated(const struct suit_view *v)
{
    return json_object_get(v->row, "changes") != NULL;
}

/* The court, which asked for better papers, is not given the same again. */
static const char *why_not_file(const struct account *who, const struct suit_view *v,
                                const struct suit_standing *at)
{
    if (v->s.state != SUIT_APPROVED) return "复核通过后方可提交";
    if (is_outdated(v)) return outdated;
    if (is_waiting_for_papers(v, at))
        return "请先按法院所列事项修改并重新起草，经另一人复核后再提交补正。";
    return account_may(who, ACT_SUIT_FILE) ? "" : "由经办人提交。";
}

/* Each act with the reason why it is not his to do, or "". */
static enum gz_err set_acts(const struct litigation *l, const struct account *who,
                            const struct suit_view *v, json_t *page)
{
    static const struct {
        const char   *name;
        enum suit_act act;
    } acts[] = {{"approve", SUIT_APPROVE}, {"return", SUIT_RETURN}, {"drop", SUIT_DROP}};
    DEFER(suit_standing_fini) struct suit_standing at = {0};
    if (v->s.id != 0) TRY(suit_standing_get(l->db, v->s.id, &at));
    json_t *list = json_object();
    json_object_set_new(page, "refused", list);
    for (size_t i = 0; i < COUNT_OF(acts); i++) {
        DEFER(buf_fini) struct buf why = {0};
        if (v->s.id == 0) (void)buf_add_str(&why, "尚未起草");
        else (void)suit_may_review(who, acts[i].act, &v->s, &why);
        if (why.n == 0 && acts[i].act == SUIT_APPROVE && is_outdated(v))
            (void)buf_add_str(&why, outdated);
        json_object_set_new(list, acts[i].name, json_of_bytes(buf_bytes(&why)));
    }
    json_object_set_new(list, "draft",
                        json_string(account_may(who, ACT_SUIT_DRAFT) ? "" : "由经办人起草。"));
    json_object_set_new(list, "file", json_string(why_not_file(who, v, &at)));
    if (at.is_filed)
        json_object_set_new(json_object_get(page, "filed"), "is_waiting",
                            json_boolean(is_waiting_for_papers(v, &at)));
    const char *words = asked_supplement_words(at.status);
    if (at.is_filed && at.stage == CASE_SUPPLEMENT && words[0] != 0)
        json_object_set_new(page, "clerk_says", json_string(words));
    return GZ_OK;
}

/* The page may be quicker than the thread that tells. */
static enum gz_err set_change_task(const struct litigation *l, const struct suit_view *v,
                                   json_t *page)
{
    struct change_task t;
    if (!is_outdated(v)) return GZ_OK;
    TRY(changed_filing_tell(l, &v->s));
    TRY(changed_filing_task(l->db, &v->s, &t));
    if (t.from == 0) return GZ_OK;
    json_object_set_new(page, "change_task", json_object());
    return change_task_set(&t, json_object_get(page, "change_task"));
}

/* A court's site may never tell the number, so that an officer enters it from the notice. */
static enum gz_err set_entered_number(struct db *db, const struct suit_view *v, json_t *filed)
{
    DEFER(entered_entries_fini) struct entered_entries entries = {0};
    if (filed == NULL || json_object_get(filed, "case_number") != NULL) return GZ_OK;
    const enum gz_err e = entered_events_read(db, &v->facts, &entries);
    POOL_EACH(entry, entries)
        if (entry->kind == EVENT_ACCEPTED && entry->state == ENTERED_COUNTS &&
            strcmp(entry->suit, v->s.reference) == 0)
            json_member_set(filed, "case_number", bytes_str(entry->case_no));
    return e == GZ_CORRUPT ? GZ_OK : e;
}

/* The suit's own sums are those of its draft. A loan that cannot be counted keeps its page. */
static enum gz_err set_standing(const struct litigation *l, const struct suit_view *v, json_t *page)
{
    DEFER(loan_history_free) struct loan_history *history = NULL;
    const bool        has_all_records = v->s.id != 0 && v->facts.rows.unpublished == 0;
    const enum gz_err e = has_all_records
                              ? loan_history_count(l, &v->facts, v->today, &history)
                              : loan_history_read(l, v->facts.matter_id, v->today, &history);
    if (e != GZ_OK) return e == GZ_MEMORY || e == GZ_IO ? e : GZ_OK;
    if (v->s.id != 0) TRY(suit_stage_set(l->db, &v->s, history, v->today, page));
    json_t *owed = debt_full_json(history, v->s.id == 0 ? NULL : v->s.reference, v->today);
    return json_object_set_new(page, "owed", owed) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err suit_view_json(const struct litigation *l, const struct account *who,
                           const struct suit_view *v, json_t **out)
{
    DEFER(json_unref) json_t *page = json_copy(v->row);
    json_t                   *suit = json_object_get(page, "suit"), *evidence, *balances;
    struct money              daily;
    if (page == NULL) return GZ_MEMORY;
    json_object_set_new(page, "id", json_string(v->facts.matter));
    DEFER(json_unref) json_t *items = suit_evidence_all(suit);
    TRY(suit_evidence_times(l, &v->facts, items, &evidence));
    json_object_set_new(page, "evidence", evidence);
    TRY(suit_balances(&v->facts, suit, &balances));
    json_object_set_new(page, "balances", balances);
    TRY(set_change_task(l, v, page));
    if (v->s.id != 0) TRY(suit_set_filed(l->db, v->s.id, page));
    TRY(set_entered_number(l->db, v, json_object_get(page, "filed")));
    TRY(set_sums(v, page));
    TRY(set_standing(l, v, page));
    if (suit != NULL && claim_daily(suit, &daily) == GZ_OK)
        json_object_set_new(page, "daily", json_of_money(daily));
    if (suit != NULL && claim_daily_all(suit, &daily) == GZ_OK)
        json_object_set_new(page, "daily_all", json_of_money(daily));
    TRY(set_history(l, v, page));
    TRY(set_acts(l, who, v, page));
    *out = json_incref(page);
    return GZ_OK;
}

/* --- papers ----------------------------------------------------------------------------------- */

/* Opens the text for the papers. GZ_MALFORMED: it lacks too much for any. Evidence is linked when a
 * suit is drafted: a look beforehand goes without. */
static enum gz_err open_text(const struct suit_view *v, char **text, struct opened_suit **out)
{
    json_t *suit = json_object_get(v->row, "suit");
    if (!json_is_object(suit)) return GZ_MALFORMED;
    DEFER(json_unref)
    json_t *shown = v->s.id != 0 ? json_incref(suit) : suit_without_evidence(suit);
    *text = shown == NULL ? NULL : json_dumps(shown, JSON_COMPACT);
    return *text == NULL ? GZ_MEMORY : suit_open(bytes_str(*text), out);
}

static void wipe_text(char **text)
{
    if (*text != NULL) explicit_bzero(*text, strlen(*text));
    free(*text);
}

struct paper_listing {
    struct buf *out;
    size_t      n;
};

static enum gz_err list_paper(void *ctx, const char *name, const struct paper *p)
{
    struct paper_listing *x = ctx;
    TRY(buf_add_all(x->out, x->n++ > 0 ? "," : "", "{\"name\":\"", name, "\",\"paper\":"));
    TRY(paper_add_json(p, x->out));
    return buf_add_byte(x->out, '}');
}

enum gz_err suit_view_papers(const struct litigation *l, const struct suit_view *v, struct buf *out)
{
    DEFER(wipe_text) char                *text = NULL;
    DEFER(suit_close) struct opened_suit *opened = NULL;
    DEFER(json_unref) json_t             *sources = NULL, *collected = NULL;
    struct paper_listing                  x = {out, 0};
    TRY(suit_sources(&v->facts, json_object_get(v->row, "suit"), &sources));
    TRY(loan_collected(l, &v->facts, &collected));
    TRY(collected_add_sources(collected, json_object_get(v->row, "suit"), sources));
    TRY(corrected_suit_sources(&v->facts, collected, json_object_get(v->row, "suit"), sources));
    TRY(buf_add_str(out, "{\"papers\":["));
    const size_t begin = out->n;
    enum gz_err  e = open_text(v, &text, &opened);
    if (e == GZ_OK) e = suit_rows_each(opened, list_paper, &x);
    if (e == GZ_MALFORMED) out->n = begin; /* its findings say what it lacks */
    else TRY(e);
    TRY(buf_add_str(out, "],\"sources\":"));
    const size_t n = json_dumpb(sources, NULL, 0, JSON_COMPACT);
    TRY(buf_reserve(out, n));
    out->n += json_dumpb(sources, (char *)out->p + out->n, n, JSON_COMPACT);
    return buf_add_byte(out, '}');
}

struct paper_choice {
    struct fonts *fonts;
    struct bytes  name;
    struct buf   *out;
    bool          is_found;
};

static enum gz_err print_chosen(void *ctx, const char *name, const struct paper *p)
{
    struct paper_choice *x = ctx;
    const bool           is_docx = bytes_eq(x->name, BYTES_LIT(COMPLAINT_DOCX));
    if (!bytes_eq(is_docx ? BYTES_LIT("complaint.pdf") : x->name, bytes_str(name))) return GZ_OK;
    x->is_found = true;
    return is_docx ? complaint_docx(p, x->out) : paper_pdf(x->fonts, p, x->out);
}

enum gz_err suit_view_file(const struct litigation *l, const struct suit_view *v, struct bytes name,
                           struct buf *out)
{
    DEFER(wipe_text) char                *text = NULL;
    DEFER(suit_close) struct opened_suit *opened = NULL;
    struct paper_choice                   x = {l->fonts, name, out, false};
    enum gz_err                           e = open_text(v, &text, &opened);
    if (e == GZ_OK) e = suit_rows_each(opened, print_chosen, &x);
    if (e == GZ_MALFORMED) return GZ_MISSING;
    TRY(e);
    return x.is_found ? GZ_OK : GZ_MISSING;
}
