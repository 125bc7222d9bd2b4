#include "app/litigation/brought/loan_collected.h"

#include <string.h>

#include "app/litigation/brought/scan_subject.h"
#include "app/loan/collected_card.h"
#include "document/recognition/recognition.h"
#include "host/json_ref.h"

/* "姓名：王思远；性别：男", as record_scan.c writes it. Only the last field may have the same signs
 * in its text. */
static json_t *values_of(struct bytes text)
{
    static const char behind[] = "；", between[] = "：";
    json_t           *values = json_object();
    while (text.n > 0) {
        const uint8_t *end = memmem(text.p, text.n, behind, strlen(behind));
        const size_t   n = end == NULL ? text.n : (size_t)(end - text.p);
        const uint8_t *mark = memmem(text.p, n, between, strlen(between));
        char           name[64];
        if (mark != NULL && (size_t)(mark - text.p) < sizeof name) {
            const struct bytes value =
                bytes_slice(text, (size_t)(mark - text.p) + strlen(between), n);
            memcpy(name, text.p, (size_t)(mark - text.p));
            name[mark - text.p] = 0;
            json_object_set_new(values, name, json_stringn((const char *)value.p, value.n));
        }
        text = bytes_slice(text, end == NULL ? n : n + strlen(behind), text.n);
    }
    return values;
}

static json_t *text_json(struct bytes text)
{
    return json_stringn(text.n == 0 ? "" : (const char *)text.p, text.n);
}

/* A paper of somebody else was confirmed as what it is, and says nothing of this loan. */
static enum gz_err add_scan(const struct cards *c, const struct loan_facts *f,
                            const struct voucher_record *r)
{
    const struct bytes text = loan_fact(f, r, "read.fields"), kind = loan_fact(f, r, "image_kind");
    for (size_t i = 0; i < CARD_PAPERS; i++) {
        if (text.n == 0 ||
            !bytes_eq(kind, bytes_str(recognition_kind_label(card_papers[i].kind))) ||
            !bytes_eq(loan_fact(f, r, "result"), BYTES_LIT("通过")))
            continue;
        DEFER(json_unref) json_t *values = values_of(text);
        DEFER(json_unref) json_t *system = text_json(loan_fact(f, r, "source_system"));
        DEFER(json_unref)
        json_t *number = json_incref(json_object_get(values, card_papers[i].number));
        DEFER(json_unref)
        json_t *where = json_pack("{s:o, s:o, s:i, s:o}", "page", text_json(kind), "at",
                                  text_json(loan_fact(f, r, "occurred_at")), "picture", 0, "record",
                                  text_json(r->id));
        return number == NULL ? GZ_OK
                              : card_add(c, collected_card_word(card_papers[i].about),
                                         json_string_value(number), json_string_value(system),
                                         where, json_incref(values));
    }
    return GZ_OK;
}

enum gz_err scans_add_cards(const struct suit_terms *terms, const struct loan_facts *f,
                            json_t *cards)
{
    static const char *const  kinds[] = {"image.recognition", "case.scan"};
    DEFER(json_unref) json_t *unknown = json_array();
    const struct cards        c = {terms, cards, unknown};
    for (size_t i = 0; i < f->rows.records_n; i++)
        for (size_t k = 0; k < COUNT_OF(kinds); k++)
            if (scan_holds(f, &f->rows.records[i], kinds[k]))
                TRY(add_scan(&c, f, &f->rows.records[i]));
    return GZ_OK;
}

enum gz_err loan_collected(const struct litigation *l, const struct loan_facts *f,
                           json_t **collected)
{
    DEFER(json_unref) json_t *all = NULL;
    DEFER(json_unref) json_t *scans = json_array();
    *collected = NULL;
    TRY(collected_get(l->bank, l->db, f->matter_id, &all));
    if (l->terms != NULL) TRY(scans_add_cards(l->terms, f, scans));
    if (all == NULL && json_array_size(scans) > 0) all = json_pack("{s:[]}", "cards");
    if (json_array_size(scans) > 0) json_array_extend(json_object_get(all, "cards"), scans);
    *collected = all == NULL ? NULL : json_incref(all);
    return GZ_OK;
}
