#include "api/litigation/progress/deadline_suits.h"

#include "api/page_act.h"
#include "app/litigation/history/entered_form.h"
#include "app/litigation/history/suit_progress.h"
#include "host/json_ref.h"
#include "host/json_value.h"

/* --- one suit after the other ----------------------------------------------------------------- */

struct suit_listing {
    const struct loan_history *history;
    json_t                    *list;
};

static enum gz_err list_suit(void *ctx, const struct suit_head *s)
{
    const struct suit_listing *x = ctx;
    const struct loan_event   *end = suit_progress_end(x->history, s->reference);
    const bool                 is_in_hand = s->state != SUIT_DROPPED && s->state != SUIT_DRAFTING;
    if (!is_in_hand && end == NULL) return GZ_OK;
    const char *title = end == NULL ? NULL : entered_form_of(event_shapes[end->kind].name)->title;
    json_t     *row = json_pack("{s:s, s:s, s:s*}", "reference", s->reference, "name",
                                deadline_suit_words(x->history, s->reference), "end", title);
    json_member_set(row, "paid_on",
                    bytes_str(day_text(loan_history_suit(x->history, s->reference)->paid_on).text));
    return json_array_insert_new(x->list, 0, row) == 0 ? GZ_OK : GZ_MEMORY;
}

json_t *deadline_suits_json(struct db *db, const struct loan_deadlines *loan)
{
    DEFER(json_unref) json_t *list = json_array();
    struct suit_listing       x = {loan->history, list};
    if (suit_list_matter_heads(db, loan->facts.matter_id, list_suit, &x) != GZ_OK) return NULL;
    return json_incref(list);
}

/* --- a wrong address -------------------------------------------------------------------------- */

static const char *name_of_defendant(const struct loan_history *history, const char *key)
{
    const struct history_party *party = loan_history_party_at(history, key);
    return party->key[0] == 0 ? "被告" : party->name;
}

static json_t *link_to_suit(const char *reference, const char *name, const char *query)
{
    DEFER(json_unref) json_t *to = json_sprintf("/suits/%s?%s", reference, query);
    return page_act_json(
        &(struct page_act){.key = query, .name = name, .to = json_string_value(to)});
}

void deadline_suits_ask_unserved(const struct deadline_offer *o, const char *reference,
                                 json_t *asks)
{
    const struct loan_history *history = o->loan->history;
    const struct history_suit *suit = loan_history_suit(history, reference);
    const char                *remedy =
        suit->course.unserved_on.year != 0
                           ? "已查明新地址的，请先更正，再以变更申请告知法院；无法查明的，请申请公告送达。"
                           : "此后已提交变更申请；其中未载明新地址的，仍须告知法院。";
    POOL_EACH(unserved, suit->course.unserved) {
        const char               *key = unserved->key;
        DEFER(json_unref) json_t *known = json_pack("{s:s}", "suit", reference);
        if (key[0] != 0) json_object_set_new(known, "party", json_string(key));
        json_t *acts = deadline_acts_named(o, "served", known);
        if (account_may(o->who, ACT_SUIT_MEND)) {
            json_array_insert_new(acts, 0, link_to_suit(reference, "更正地址", "view=parties"));
            json_array_insert_new(acts, 1, link_to_suit(reference, "告知法院", "motion=amendment"));
        }
        json_t *says =
            json_sprintf("法院文书未能送达%s。%s", name_of_defendant(history, key), remedy);
        json_array_append_new(asks, json_pack("{s:s, s:s, s:o, s:o}", "suit", reference, "title",
                                              "请核对被告的地址", "says", says, "acts", acts));
    }
}

/* --- a domicile on which staff and court differ ----------------------------------------------- */

void deadline_suits_ask_overruled(const struct deadline_offer *o, const char *reference,
                                  json_t *asks)
{
    const struct loan_history *history = o->loan->history;
    POOL_EACH(entry, o->loan->entries) {
        if (entry->kind != EVENT_ABROAD || entry->state != ENTERED_COUNTS ||
            strcmp(entry->suit, reference) != 0)
            continue;
        const char *key = json_member_str(entry->members, "party");
        if (!loan_event_is(suit_progress_domicile(history, bytes_str(reference), bytes_str(key)),
                           ON(MAINLAND)))
            continue;
        json_t *says =
            json_sprintf("法院登记%s在内地有住所，与本行的登记不同，期限已按法院的登记计算。"
                         "请撤销本行的登记，或请法院更正。",
                         name_of_defendant(history, key));
        json_array_append_new(asks, json_pack("{s:s, s:s, s:o, s:o}", "suit", reference, "title",
                                              "请核对被告的住所", "says", says, "acts",
                                              deadline_acts_of_entry(o, entry)));
    }
}
