/* Sends a case in one file, for the court's and the defendants' pages. */
#pragma once
#include "api/page_site.h"
#include "app/court/party/party_case.h"

/* d: as case_file_write takes it. */
enum gz_err case_file_reply(const struct party_case *c, const struct case_defendant *d,
                            struct page_call *call);
