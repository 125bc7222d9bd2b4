/* Reads from a filed complaint what concerns one defendant: his role, guarantee, collateral and
 * address. */
#pragma once
#include <jansson.h>

#include "base/bytes.h"
#include "base/date.h"

/* A filed suit and one of its defendants. The struct owns none of its pointers. */
struct filed_suit_defendant_view {
    const json_t *filing_json; /* the filing's JSON, with supplements and amendments */
    const char   *court;
    const char   *case_number; /* the suit's case number; NULL or "" if none has been assigned */
    int defendant_position; /* the defendant's 1-based position among the participants; 0: none */
};

/* Returns the defendant's entry in the filing's participants, or NULL if no defendant is
 * selected. */
const json_t *filed_suit_defendant(const struct filed_suit_defendant_view *s);
/* Returns the defendant's name as documents print it, which tells namesakes apart, as a new JSON
 * string. Returns NULL if no defendant is selected. */
json_t       *filed_suit_defendant_label(const struct filed_suit_defendant_view *s);
/* Whether a list of names, separated by 、, has the defendant's label. */
bool filed_suit_defendant_is_among(const struct filed_suit_defendant_view *s, const char *names);
/* Returns one of the complaint's elements, or "". */
const char *filed_suit_element(const struct filed_suit_defendant_view *s, const char *name);
/* Whether the defendant is known to be sued as an heir (pleaded_facts.h). */
bool        filed_suit_defendant_is_heir(const struct filed_suit_defendant_view *s);
/* Returns why the defendant is sued, according to the complaint: "borrower", "guarantor", "owner"
 * (of collateral) or "other", such as an heir. */
const char *filed_suit_defendant_role(const struct filed_suit_defendant_view *s);
/* Returns one of the complaint's fields about the defendant's own guarantee, such as
 * "guarantee_mode", or "" if there is none. */
const char *filed_suit_guarantee_field(const struct filed_suit_defendant_view *s,
                                       const char                             *element);
/* The collateral that the defendant has provided. */
struct defendant_collateral_summary {
    size_t  assets_n;
    /* The secured amounts of all the assets added up, in fen. 0 if one of the assets has no
     * limit. */
    int64_t secured_limit_fen;
};
struct defendant_collateral_summary filed_suit_defendant_collateral(
    const struct filed_suit_defendant_view *s);
/* One asset that the complaint names as collateral. A string that the complaint omits is "". */
struct filed_collateral_item {
    const char *asset, *provider, *registration;
    enum security_kind { SECURITY_UNSPECIFIED, SECURITY_MORTGAGE, SECURITY_PLEDGE } kind;
    struct date signed_on;         /* the date of the security contract; the year is 0 if unknown */
    int64_t     secured_limit_fen; /* the maximum secured amount in fen; 0 if there is no limit */
    bool is_from_defendant; /* true if the defendant provided the asset, alone or with others */
};
/* Reads the complaint's item of collateral at `index`, counting from 0. Returns false if there is
 * no such item. */
bool filed_suit_collateral_item_at(const struct filed_suit_defendant_view *s, size_t index,
                                   struct filed_collateral_item *out);

/* Returns the date on which the complaint says that the acceleration notice was delivered, as a new
 * JSON string for a template. */
json_t *filed_suit_acceleration_notice_day_json(const struct filed_suit_defendant_view *s);

/* Returns the defendant's contact details as the plaintiff filed them: a new Contact object of
 * data/api/pages/party/suit.json. */
json_t      *filed_suit_defendant_contact_json(const struct filed_suit_defendant_view *s);
/* Returns the complaint's sentence on the defendant's contractual address for service. Empty if the
 * complaint has none. */
struct bytes filed_suit_service_address_clause(const struct filed_suit_defendant_view *s);
