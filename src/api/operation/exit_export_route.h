/* The packages of an exit: all of them for the operator, and his own for a customer. */
#pragma once
#include "api/operation/procedure_routes.h"
#include "app/operation/backup_make.h"

enum { EXIT_EXPORT_REQUEST_MAX = 8192 };

/* POST /control/export with {"folder": an absolute path} answers the report of exit_export.h. */
enum gz_err exit_export_handle(const struct procedure_site *site,
                               const struct backup_source *sealing, const struct http_request *r,
                               struct http_reply *reply);

/* For the phone. Their context is a struct procedure_site. */
extern const struct page_route exit_package_routes[];
extern const size_t            exit_package_routes_n;
