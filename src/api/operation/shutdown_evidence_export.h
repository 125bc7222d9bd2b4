/* Exports the customers' evidence packages when this service is discontinued for good. The operator
 * can export all of them, and a customer only their own. */
#pragma once
#include "api/operation/compliance_procedure_routes.h"
#include "app/operation/create_backup.h"

enum { EXIT_EXPORT_REQUEST_MAX = 8192 };

/* Handles POST /control/export with {"folder": an absolute path}. For the shutdown of the service,
 * it writes every customer's evidence package into that folder, and returns a JSON report
 * (service_shutdown_export.h). */
enum gz_err shutdown_export_handle_request(const struct procedure_route_context *route_context,
                                           const struct process_to_back_up      *sealing,
                                           const struct http_request *r, struct http_reply *reply);

/* The route by which a customer downloads their own evidence package on the phone. Its ctx is a
 * struct procedure_route_context. */
extern const struct page_route exit_package_routes[];
extern const size_t            exit_package_routes_n;
