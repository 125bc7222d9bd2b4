#include "app/litigation/history/course/property_fields.h"

#include <string.h>

#include "app/litigation/history/acts/manual_event_forms.h"
#include "host/json_type_conversions.h"

static const char *text_of(const json_t *entry, const char *key)
{
    return json_member_str(entry, key);
}

static struct date day_of(const json_t *entry, const char *key)
{
    return json_member_date(entry, key);
}

const char *property_fields_event(const json_t *entry)
{
    return text_of(entry, "event");
}

const char *property_fields_other_name(const json_t *entry)
{
    return text_of(entry, "same_as");
}

bool property_fields_has_identifiers(const json_t *entry)
{
    return text_of(entry, "thing_id")[0] != 0 || text_of(entry, "measure_id")[0] != 0;
}

bool property_fields_has_term_reason(const json_t *entry)
{
    return text_of(entry, TERM_REASON_KEY)[0] != 0;
}

bool property_fields_has_extent(const json_t *entry)
{
    return text_of(entry, "extent")[0] != 0;
}

/* The field's choices stand for the values from `first` on. */
static enum loan_event_multiple_choice_value decode_choice(
    const json_t *entry, const char *key, enum loan_event_multiple_choice_value first)
{
    const char *const *labels = manual_entry_field_by_key(key)->choice_labels;
    for (size_t i = 0; labels[i] != NULL; i++)
        if (strcmp(labels[i], text_of(entry, key)) == 0) return first + i;
    return CHOICE_NONE;
}

static bool decode_act(const json_t *entry, enum property_act *out)
{
    static const struct {
        const char       *event;
        enum property_act act;
    } acts[] = {{"preserved", PROPERTY_FREEZE},     {"freeze_first", PROPERTY_PROMOTED},
                {"released", PROPERTY_RELEASED},    {"thing_valued", PROPERTY_VALUED},
                {"measure", PROPERTY_MEASURE},      {"auction_ended", PROPERTY_UNSOLD},
                {"sale_ruled", PROPERTY_RULED},     {"measure_lifted", PROPERTY_LIFTED},
                {"things_joined", PROPERTY_JOINED}, {"things_parted", PROPERTY_PARTED}};
    for (size_t i = 0; i < COUNT_OF(acts); i++) {
        if (strcmp(acts[i].event, property_fields_event(entry)) != 0) continue;
        *out =
            strcmp(text_of(entry, "outcome"), AUCTION_SOLD_WORD) == 0 ? PROPERTY_SOLD : acts[i].act;
        return true;
    }
    return false;
}

bool property_fields_decode(const struct loan_history *h, const json_t *entry,
                            struct memory_pool *pool, struct property_entry *out)
{
    struct property_entry e = {.loan = "", .record = "", .origin = "", .key = ""};
    if (!decode_act(entry, &e.act)) return false;
    const struct {
        const char *key, **text;
    } texts[] = {{"suit", &e.suit},   {"thing_id", &e.thing},   {"thing", &e.name},
                 {"owner", &e.owner}, {"freeze_id", &e.freeze}, {"measure_id", &e.measure},
                 {"party", &e.party}, {"same_id", &e.other}};
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        *texts[i].text = pool_copy_string(pool, bytes_str(text_of(entry, texts[i].key)));
    e.party = loan_history_party_by_key(h, e.party)->label;
    e.on = day_of(entry, "on");
    e.until = day_of(entry, "until");
    e.fen = money_fen(json_member_money(entry, "value"));
    e.kind = decode_choice(entry, "kind", FROZEN_DEPOSIT);
    e.measure_kind = decode_choice(entry, "measure", MEASURE_SEARCH);
    e.is_waiting = strcmp(text_of(entry, "rank"), RANK_WAITING) == 0;
    e.is_whole = strcmp(text_of(entry, "extent"), EXTENT_WHOLE) == 0;
    *out = e;
    return true;
}

static const char *label_of_choice(const char *key, size_t index)
{
    return manual_entry_field_by_key(key)->choice_labels[index];
}

static const char *name_of_other(const struct loan_history *h, const char *id)
{
    POOL_EACH(e, case_property_list(h)->entries)
        if (id[0] != 0 && strcmp(e->thing, id) == 0) return e->name;
    return "";
}

enum gz_err property_fields_encode(const struct loan_history *h, const struct property_entry *e,
                                   json_t *entry)
{
    const bool is_freeze = e->act == PROPERTY_FREEZE || e->act == PROPERTY_PROMOTED;
    const struct note_asset_or_party_key name =
                                             note_asset_or_party_key_from_name(bytes_str(e->name)),
                                         other = note_asset_or_party_key_from_name(
                                             bytes_str(name_of_other(h, e->other)));
    const char *const                    texts[][2] = {
        {"thing", name.text},
        {"thing_id", e->thing},
        {"owner", e->owner},
        {"freeze_id", e->freeze},
        {"measure_id", e->is_stored ? "" : e->measure},
        {"same_id", e->other},
        {"same_as", other.text},
        {"rank", e->act == PROPERTY_FREEZE && e->is_waiting ? RANK_WAITING : ""},
        {"kind", is_freeze && e->kind != CHOICE_NONE
                     ? label_of_choice("kind", e->kind - FROZEN_DEPOSIT)
                     : ""},
        {"measure", e->act == PROPERTY_LIFTED && e->measure_kind != CHOICE_NONE
                        ? label_of_choice("measure", e->measure_kind - MEASURE_SEARCH)
                        : ""}};
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        if (texts[i][1][0] != 0) TRY(json_put(entry, texts[i][0], json_string(texts[i][1])));
    return GZ_OK;
}
