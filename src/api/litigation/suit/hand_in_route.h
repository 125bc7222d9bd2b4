/* The route of 登记已提交, for one suit or many (app/litigation/filing/hand_in_form.h). Its context
 * is a struct case_site. */
#pragma once
#include "api/page_site.h"

extern const struct page_route hand_in_route;
