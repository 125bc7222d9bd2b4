/* Checks OCR results against the standard wording of business licences. Pure. */
#pragma once
#include "base/bytes.h"

/* Returns true for a company type (企业类型) that registries use: a legal form, optionally followed
 * by qualifiers in brackets. */
bool is_known_company_type(struct bytes text);
/* Returns true if a business scope (经营范围) has a doubled character, or a standard phrase with a
 * character missing. */
bool is_business_scope_garbled(struct bytes text);
