#include "app/litigation/brought/loan_collected.h"

#include "app/litigation/brought/record_scan.h"
#include "app/litigation/brought/scan_subject.h"
#include "app/loan/collected_card.h"
#include "document/read_fields.h"
#include "document/recognition/recognition.h"
#include "host/json_ref.h"

static json_t *text_json(struct bytes text)
{
    return json_stringn(text.n == 0 ? "" : (const char *)text.p, text.n);
}

/* The record's own fields come first: a correction names one of them, and in the sentence of an
 * earlier record nothing tells a name from a value that looks like one. */
static json_t *scan_values(const struct loan_facts *f, const struct voucher_record *r,
                           enum recognition_kind kind)
{
    const char *const own[][2] = {{"read.name", kind == RECOGNITION_LICENCE ? "名称" : "姓名"},
                                  {"read.id_number", "证件号码"},
                                  {"read.credit_code", "信用代码"},
                                  {"read.address", "地址"},
                                  {"read.valid_until", "有效期止"}};
    json_t           *values = read_fields_values(loan_fact(f, r, READ_FIELDS));
    for (size_t i = 0; i < COUNT_OF(own); i++) {
        const struct bytes text = loan_fact(f, r, own[i][0]);
        if (text.n > 0) (void)json_object_set_new(values, own[i][1], text_json(text));
    }
    return values;
}

/* Pictures that came with the loan are older than what robots bring, and so say nothing here. The
 * program's own count also where an earlier version has recorded them without all their fields. */
static bool is_read_for_suit(const struct loan_facts *f, const struct voucher_record *r)
{
    return loan_fact(f, r, READ_FIELDS).n > 0 ||
           bytes_eq(loan_fact(f, r, "algorithm"), BYTES_LIT(SCAN_ALGORITHM));
}

/* A paper of somebody else was confirmed as what it is, and says nothing of this loan. */
static enum gz_err add_scan(const struct cards *c, const struct loan_facts *f,
                            const struct voucher_record *r)
{
    const struct bytes kind = loan_fact(f, r, "image_kind");
    for (size_t i = 0; i < CARD_PAPERS; i++) {
        if (!is_read_for_suit(f, r) ||
            !bytes_eq(kind, bytes_str(recognition_kind_label(card_papers[i].kind))) ||
            !bytes_eq(loan_fact(f, r, "result"), BYTES_LIT("通过")))
            continue;
        DEFER(json_unref) json_t *values = scan_values(f, r, card_papers[i].kind);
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
