/* Translates values from the bank's systems into the wording used in lawsuits
 * (flows/suit-terms.yaml). For example, the ethnic group 汉族 (Han people) becomes 汉 (Han). Also
 * chooses among a customer's addresses. This module does no I/O. */
#pragma once
#include <jansson.h>

#include "host/yaml.h"

struct suit_term_translations;
/* Parses the table that translates bank values into lawsuit terms. After GZ_MALFORMED, *why has a
 * line "path:line: …" for each error. */
enum gz_err suit_term_translations_parse(const char *path, struct bytes text,
                                         struct suit_term_translations **out, struct buf *why);
/* Destructor, for scope-exit cleanup with DEFER. */
void        suit_term_translations_free(struct suit_term_translations **t);

/* Translates a customer's values from the bank's systems ({field name: text}) into the wording used
 * in lawsuits, and adds the translations to `values`. A value without a translation is appended to
 * `untranslated` as [field name, text, advice]. May return GZ_MEMORY. */
enum gz_err translate_bank_values_to_suit_terms(const struct suit_term_translations *t,
                                                json_t *values, json_t *untranslated);
/* Normalises a postal address, which should run from the province to the house number. The last
 * argument receives advice on what is missing, or NULL if nothing is. */
enum gz_err suit_normalise_postal_address(const struct suit_term_translations *t, struct bytes text,
                                          struct buf *out, const char **missing_part_advice);
/* Chooses the address for `address_purpose` (经常居住地, habitual residence, or 登记地址,
 * registered address) from rows of {"地址类型","详细地址","更新日期","地址状态"}. Among valid
 * addresses it prefers the best type, and then the newest. Returns a borrowed row, or NULL. */
const json_t *suit_choose_customer_address(const struct suit_term_translations *t,
                                           const char *address_purpose, const json_t *address_rows);
/* Returns true if the address's status (地址状态) is valid or empty. */
bool          customer_address_status_is_valid(const struct suit_term_translations *t,
                                               const json_t                        *address_row);
