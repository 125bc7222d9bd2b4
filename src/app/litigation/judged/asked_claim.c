#include "app/litigation/judged/asked_claim.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/history/judgment.h"
#include "app/litigation/history/loan_history.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/suit/filed_line.h"
#include "app/litigation/suit/suit_text.h"
#include "app/loan/loan_claim.h"
#include "app/record/loan_text.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "litigation/daily_interest.h"
#include "store/litigation/motion_row.h"

/* As a suit's result calls each, and as the elements of a filing do. */
static const char *const asked_sums[][2] = {{"principal", "principal"},
                                            {"interest", "term_interest"},
                                            {"penalty", "penalty_interest"},
                                            {"compound", "compound_interest"},
                                            {"costs", "costs"}};

static json_t *load_text(const struct buf *text)
{
    return text->n == 0 ? NULL : json_loadb((const char *)text->p, text->n, 0, NULL);
}

static void set_asked_sum(json_t *asked, const char *name, const json_t *from, const char *member)
{
    json_object_set_new(asked, name, json_of_money(money_of_fen(judgment_fen(from, member))));
}

/* --- the suit --------------------------------------------------------------------------------- */

/* A new reference; NULL: the suit does not say. */
static json_t *weighted_rate(const json_t *notes, const char *sum, const char *member)
{
    exact   weighted = 0, whole = 0;
    int64_t rate = 0;
    char    text[RATE_TEXT_SIZE];
    JSON_EACH(note, notes) {
        if (rate_decode(json_member_bytes(note, member), &rate) != GZ_OK) return NULL;
        weighted += (exact)judgment_fen(note, sum) * rate;
        whole += judgment_fen(note, sum);
    }
    if (whole > 0) rate = (int64_t)exact_round(weighted, whole);
    return json_array_size(notes) == 0 ? NULL : json_string(rate_encode(rate, text));
}

static void ask_sums(const json_t *suit, json_t *asked)
{
    const json_t *result = json_object_get(suit, "result");
    const json_t *notes = json_object_get(result, "notes");
    const int32_t cutoff = judgment_day(json_object_get(suit, "claim"), "cutoff");
    const bool    is_365 = json_integer_value(json_path_get(suit, "claim/notes/0/day_base")) == 365;
    for (size_t i = 0; i < COUNT_OF(asked_sums); i++)
        set_asked_sum(asked, asked_sums[i][0], result, asked_sums[i][0]);
    set_asked_sum(asked, "total", result, "total");
    set_asked_sum(asked, "first_total", result, "total");
    if (cutoff != 0)
        json_object_set_new(asked, "counted_until", json_of_date(date_of_days(cutoff - 1)));
    json_object_set_new(asked, "rate", weighted_rate(notes, "principal", "penalty_rate"));
    json_object_set_new(asked, "compound_rate", weighted_rate(notes, "interest", "compound_rate"));
    json_object_set_new(asked, "day_base", json_string(is_365 ? "365" : "360"));
}

static enum gz_err ask_things(const json_t *suit, json_t *asked)
{
    DEFER(wiped_buf_fini) struct buf words = {0};
    const json_t                    *thing;
    size_t                           i;
    json_array_foreach(json_object_get(suit, "collateral"), i, thing)
        TRY(buf_add_all(&words, i == 0 ? "原告对" : "、", json_member_str(thing, "object")));
    if (words.n > 0) TRY(buf_add_str(&words, "折价或者拍卖、变卖所得的价款优先受偿"));
    json_member_set(asked, "other", buf_bytes(&words));
    return GZ_OK;
}

/* --- against whom ----------------------------------------------------------------------------- */

static bool is_still_sued(const struct loan_history *history, const char *suit, const char *key)
{
    bool is_sued = false;
    POOL_EACH(e, history->events) {
        if (!event_name_is(e->suit, suit)) continue;
        is_sued |= name_list_has(e->parties, bytes_str(key));
        if (loan_event_is(e, ON(JOINED) | ON(DROPPED)) && event_name_is(e->party, key))
            is_sued = e->kind == EVENT_JOINED;
    }
    return is_sued;
}

/* NULL: the suit's text does not have him. */
static const json_t *defendant_of_party(const struct loan_history *history, const json_t *suit,
                                        const char *party)
{
    static const char *const members[] = {"credit_code", "id_number", "name"};
    for (size_t m = 0; m < COUNT_OF(members); m++)
        JSON_EACH(d, json_object_get(suit, "defendants")) {
            const char *key = loan_history_party(history, json_member_bytes(d, members[m]));
            if (key != NULL && strcmp(party, key) == 0) return d;
        }
    return NULL;
}

static json_t *liable_as_asked(const struct loan_history *history, const char *reference,
                               const json_t *suit)
{
    json_t *list = json_array();
    POOL_EACH(party, history->parties) {
        if (!is_still_sued(history, reference, party->key)) continue;
        const json_t *d = defendant_of_party(history, suit, party->key);
        const char   *part = json_member_is(d, "role", "owner") ? "thing" : "debtor";
        if (party->is_guarantor) part = party->mode == MODE_GENERAL ? "general" : "joint";
        json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:s*}", "key", party->key, "name", party->name, "part",
                            part, "max", json_string_value(json_path_get(d, "guarantee/max"))));
    }
    return list;
}

/* --- what the court has got ------------------------------------------------------------------- */

struct asking {
    const struct litigation *l;
    const struct suit       *suit;
    json_t                  *asked;
};

/* False: the line has no sums. */
static bool ask_as_line(const json_t *line, json_t *asked)
{
    const json_t *elements = json_object_get(line, "elements");
    int64_t       total = 0;
    if (json_object_get(elements, "principal") == NULL) return false;
    for (size_t i = 0; i < COUNT_OF(asked_sums); i++) {
        set_asked_sum(asked, asked_sums[i][0], elements, asked_sums[i][1]);
        total += judgment_fen(elements, asked_sums[i][1]);
    }
    json_object_set_new(asked, "total", json_of_money(money_of_fen(total)));
    json_object_set(asked, "counted_until", json_object_get(elements, "interest_until"));
    json_object_del(asked, "is_unsure");
    return true;
}

/* A motion's text has its line however it went: a site's form and the counter take papers alone.
 * GZ_MISSING: the amendment was no motion, but a ready paper. */
static enum gz_err open_motion_line(const struct asking *x, const char *reference, json_t **line)
{
    DEFER(motion_row_fini) struct motion_row row = {0};
    DEFER(wiped_buf_fini) struct buf         text = {0};
    char about[sizeof MOTION_PART_ABOUT + FILING_REFERENCE_MAX + sizeof "text"];
    TRY(motion_row_get(x->l->db, bytes_str(reference), &row));
    (void)snprintf(about, sizeof about, MOTION_PART_ABOUT, "text", row.reference);
    TRY(loan_text_open(x->l->bank, x->l->db, x->suit->matter_id, bytes_str(about),
                       buf_bytes(&row.sealed), &text));
    DEFER(json_unref) json_t *motion = load_text(&text);
    *line = json_incref(json_path_get(motion, "text/line"));
    return GZ_OK;
}

static enum gz_err ask_as_filed(void *ctx, const struct filing *f)
{
    const struct asking             *x = ctx;
    DEFER(wiped_buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t        *line = NULL;
    const bool                       is_amendment = strcmp(f->kind, "amendment") == 0;
    if (!is_amendment && strcmp(f->kind, "first_instance") != 0 &&
        strcmp(f->kind, "supplement") != 0)
        return GZ_OK;
    DEFER(json_unref) json_t *status = load_text(&f->status);
    if (status == NULL || json_member_is(status, "state", "refused") ||
        json_member_is(status, "state", "returned"))
        return GZ_OK;
    const enum gz_err e = is_amendment ? open_motion_line(x, f->reference, &line) : GZ_MISSING;
    if (e == GZ_OK) (void)ask_as_line(line, x->asked);
    if (e != GZ_MISSING) return e;
    TRY(filing_open_line(x->l->bank, x->l->db, f, &text));
    line = load_text(&text);
    if (!ask_as_line(line, x->asked) && is_amendment)
        json_object_set_new(x->asked, "is_unsure", json_true());
    return GZ_OK;
}

/* These have no filing. One that counts to an earlier day has been overtaken. */
static enum gz_err ask_as_at_counter(const struct asking *x)
{
    DEFER(buf_fini) struct buf list = {0};
    const struct motion_head  *heads;
    TRY(motion_heads_of_suit(x->l->db, x->suit->id, &list));
    for (size_t i = 0; i < motion_heads_in(&list, &heads); i++) {
        DEFER(json_unref) json_t *line = NULL;
        if (heads[i].state != MOTION_COUNTER || strcmp(heads[i].kind, "amendment") != 0) continue;
        TRY(open_motion_line(x, heads[i].reference, &line));
        if (judgment_day(json_object_get(line, "elements"), "interest_until") >=
            judgment_day(x->asked, "counted_until"))
            (void)ask_as_line(line, x->asked);
    }
    return GZ_OK;
}

static void ask_court_facts(const struct loan_history *history, const char *reference,
                            json_t *asked)
{
    const struct loan_event *decided = suit_progress_last(history, reference, ON(DECIDED));
    json_object_set_new(asked, "fee",
                        json_of_money(loan_history_suit(history, reference)->fee.sum));
    if (decided != NULL && decided->has_number)
        json_object_set_new(asked, "days", json_sprintf("%d", decided->number));
}

enum gz_err asked_claim_read(const struct litigation *l, const struct suit *s,
                             const struct loan_history *history, json_t **out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(wiped_buf_fini) struct buf       text = {0};
    TRY(suit_text_open(l->bank, l->db, s, &text));
    DEFER(json_unref) json_t *suit = load_text(&text);
    DEFER(json_unref)
    json_t *asked = json_pack("{s:o}", "liable", liable_as_asked(history, s->reference, suit));
    if (asked == NULL) return GZ_MEMORY;
    ask_sums(suit, asked);
    ask_court_facts(history, s->reference, asked);
    TRY(ask_things(suit, asked));
    struct asking x = {l, s, asked};
    TRY(filing_of_suit(l->db, s->id, ask_as_filed, &x));
    TRY(ask_as_at_counter(&x));
    *out = json_incref(asked);
    return GZ_OK;
}
