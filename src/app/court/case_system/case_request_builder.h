/* Converts a filing's parties and complaint fields into the form that a case system expects. For a
 * suit, read the filing with merged_filing_decode, which applies supplements, granted amendments
 * and corrections. */
#pragma once
#include "app/court/case_system/case_system_sync.h"
#include "app/court/filing_content.h"

/* Returns a filing's values as a new {"cause", "amount", "elements", "parties"}, or NULL if out of
 * memory. Each party who was not dropped is one flat object: role, type, name, id_number, address,
 * phone and the party's own complaint fields. A value that was not filed is absent. */
json_t *filing_parties_and_fields_json(const struct filing_content *content);

/* Adds the filing's parties and complaint fields to a request for the case system. Roles and fields
 * that the mapping does not translate are left out. */
enum gz_err case_request_add_parties_and_fields(const struct case_system_config *s,
                                                const struct filing_content     *content,
                                                json_t                          *request);
/* Returns a new JSON request that registers the suit in the case system or replaces its values
 * there. Returns NULL if out of memory. */
json_t     *case_request_build_for_suit(const struct case_system_config *s,
                                        const struct filing_row         *suit,
                                        const struct filing_content     *content);
