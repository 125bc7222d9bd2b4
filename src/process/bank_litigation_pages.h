/* Registers the routes of the bank's pages for loans and suits. */
#pragma once
#include "process/bank_litigation.h"
#include "process/pages.h"

void bank_litigation_add_pages(struct bank_litigation *l, struct pages *pages);
