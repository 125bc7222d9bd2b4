#include "app/record/robot_collected_data.h"

#include <string.h>

#include "app/record/loan_text_encryption.h"
#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"

#define ABOUT BYTES_LIT("robot.collection")

static const char *const card_type_names[] = {
#define COLLECTED_CARD_NAME(name, word) [name] = word,
    COLLECTED_CARDS(COLLECTED_CARD_NAME)
#undef COLLECTED_CARD_NAME
};

const char *collected_item_type_name(enum collected_item_type type)
{
    return card_type_names[type];
}

enum gz_err collected_data_encrypt(const struct bank *bank, struct db *db, const json_t *collected,
                                   struct loan_data_collected_by_robots *c)
{
    DEFER(free_secret_text) char *text = json_dumps(collected, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    c->encrypted_results.n = 0;
    return loan_text_encrypt(bank, db, c->matter_id, ABOUT, bytes_str(text), &c->encrypted_results);
}

enum gz_err collected_data_decrypt(const struct bank *bank, struct db *db,
                                   const struct loan_data_collected_by_robots *c,
                                   json_t                                    **collected)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    *collected = NULL;
    if (c->encrypted_results.n == 0) return GZ_OK;
    TRY(loan_text_decrypt(bank, db, c->matter_id, ABOUT, buf_bytes(&c->encrypted_results), &text));
    *collected = json_parse(buf_bytes(&text));
    return *collected == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err collected_data_load(const struct bank *bank, struct db *db, int64_t matter_id,
                                json_t **collected)
{
    DEFER(loan_data_collected_by_robots_fini) struct loan_data_collected_by_robots c = {0};
    const enum gz_err e = loan_data_collected_by_robots_get(db, matter_id, &c);
    *collected = NULL;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return collected_data_decrypt(bank, db, &c, collected);
}

const char *collected_item_get_value(const json_t *item, const char *field_name)
{
    const char *text =
        json_string_value(json_object_get(json_object_get(item, "values"), field_name));
    return text == NULL ? "" : text;
}

bool collected_item_has_type(const json_t *item, enum collected_item_type type)
{
    const char *word = json_string_value(json_object_get(item, "about"));
    return word != NULL && strcmp(word, card_type_names[type]) == 0;
}

const json_t *collected_first_item_of_type(const json_t *items, enum collected_item_type type)
{
    JSON_EACH(card, items)
        if (collected_item_has_type(card, type)) return card;
    return NULL;
}

bool collected_item_has_value(const json_t *item, const char *field_name)
{
    return json_object_get(json_object_get(item, "values"), field_name) != NULL;
}

bool collected_item_has_doubts(const json_t *item)
{
    return json_member_bool(item, "has_doubts");
}

size_t collected_count_items_of_type(const json_t *items, enum collected_item_type type)
{
    size_t n = 0;
    JSON_EACH(card, items) n += collected_item_has_type(card, type);
    return n;
}

const json_t *collected_ledger_loan(const json_t *collected)
{
    return collected_first_item_of_type(json_object_get(collected, "cards"), CARD_LOAN);
}

/* A result without readings has only the time of its collection. */
struct bytes collected_ledger_time(const json_t *collected)
{
    const struct bytes at = json_member_bytes(collected_ledger_loan(collected), "at");
    return at.n > 0 ? at : json_member_bytes(collected, "at");
}
