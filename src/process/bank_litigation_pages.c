#include "process/bank_litigation_pages.h"

#include "api/litigation/case_import_routes.h"
#include "api/litigation/lists/filed_suits_page.h"
#include "api/litigation/lists/suit_handover_page.h"
#include "api/litigation/lists/tasks_after_backup_restore_page.h"
#include "api/litigation/lists/suit_draft_review_page.h"
#include "api/litigation/lists/today_dashboard_page.h"
#include "api/litigation/loan/personal_data_access_routes.h"
#include "api/litigation/loan/loan_records_page.h"
#include "api/litigation/loan/debtor_letters_page.h"
#include "api/litigation/loan/ocr_review_page.h"
#include "api/litigation/loan/repayment_settlements_page.h"
#include "api/litigation/progress/suit_progress_page.h"
#include "api/litigation/progress/bulk_progress_page.h"
#include "api/litigation/progress/deadline_page.h"
#include "api/litigation/progress/decided_suit_page.h"
#include "api/litigation/progress/later_debt_route.h"
#include "api/litigation/report/enforcement_cases_page.h"
#include "api/litigation/report/property_page.h"
#include "api/litigation/report/court_fees_page.h"
#include "api/litigation/report/recoveries_page.h"
#include "api/litigation/report/suit_statistics_page.h"
#include "api/litigation/progress/delivered_papers_route.h"
#include "api/litigation/suit/hand_in_route.h"
#include "api/litigation/suit/memo_page.h"
#include "api/litigation/suit/motion_page.h"
#include "api/litigation/suit/litigation_settings_page.h"
#include "api/litigation/suit/suit_page.h"

void bank_litigation_add_pages(struct bank_litigation *l, struct pages *pages)
{
    pages->accounts = (struct accounts_page_context){
        .suit_cache = l->page.board, .deadlines = l->page.days, .settings = l->shelf};
    pages_add(pages, &l->page, suits_page_routes, suits_page_routes_n);
    pages_add(pages, &l->site, suit_page_routes, suit_page_routes_n);
    pages_add(pages, &l->site, &hand_in_route, 1);
    pages_add(pages, &l->site, &delivered_papers_route, 1);
    pages_add(pages, &l->page, disclosure_page_routes, disclosure_page_routes_n);
    pages_add(pages, &l->page, loans_page_routes, loans_page_routes_n);
    pages_add(pages, &l->page, notices_page_routes, notices_page_routes_n);
    pages_add(pages, &l->page, settlements_page_routes, settlements_page_routes_n);
    l->settings_page.pool = l->site.pool;
    pages_add(pages, &l->settings_page, settings_page_routes, settings_page_routes_n);
    pages_add(pages, &l->page, today_routes, today_routes_n);
    pages_add(pages, &l->imports, case_import_routes, case_import_routes_n);
    pages_add(pages, &l->page, handover_routes, handover_routes_n);
    pages_add(pages, &l->page, filing_batch_routes, filing_batch_routes_n);
    pages_add(pages, &l->page, deadline_page_routes, deadline_page_routes_n);
    pages_add(pages, &l->page, bulk_progress_routes, bulk_progress_routes_n);
    pages_add(pages, &l->page, progress_page_routes, progress_page_routes_n);
    pages_add(pages, &l->page, &later_debt_route, 1);
    pages_add(pages, &l->page, memo_page_routes, memo_page_routes_n);
    pages_add(pages, &l->page, motion_routes, motion_routes_n);
    pages_add(pages, &l->page, decided_suit_page_routes, decided_suit_page_routes_n);
    pages_add(pages, &l->page, fees_page_routes, fees_page_routes_n);
    pages_add(pages, &l->page, &enforcement_page_route, 1);
    pages_add(pages, &l->page, &property_page_route, 1);
    pages_add(pages, &l->page, recoveries_page_routes, recoveries_page_routes_n);
    pages_add(pages, &l->page, reports_page_routes, reports_page_routes_n);
    pages_add(pages, &l->page, review_routes, review_routes_n);
    pages_add(pages, &l->page, restored_routes, restored_routes_n);
    pages_add(pages, &l->page, scan_routes, scan_routes_n);
    pages_add(pages, &l->seals, seal_routes, seal_routes_n);
    pages_add_upload_endpoint(pages, &l->page, &withdrawal_upload);
    pages_add_upload_endpoint(pages, &l->page, &amendment_upload);
}
