// Adds keyboard shortcuts, and refreshes the content while the page is visible. Every page works
// without this script.
(() => {
  'use strict';
  const one = (selector) => document.querySelector(selector);

  const isEdited = (field) => (field.matches('select')
    ? field.selectedIndex !== Math.max(0, [...field.options].findIndex((it) => it.defaultSelected))
    : field.value !== field.defaultValue);
  const FIELDS = 'input:not([type=checkbox], [type=radio]), select, textarea';

  // A refresh must not disturb an operator who is reading, selecting or typing.
  const isBusy = (live) => {
    const focused = document.activeElement;
    return Boolean(one('dialog[open]')
      || live.querySelector('input:checked, details[open]')
      || [...live.querySelectorAll(FIELDS)].some(isEdited)
      || (live.contains(focused) && focused.matches(`${FIELDS}, button`))
      || !document.getSelection().isCollapsed);
  };

  const showFrozen = (isFrozen) => {
    const notice = one('#frozen');
    notice.textContent = 'This page does not refresh while you select or edit something.'
      + ` It shows the state of ${one('#clock').textContent}.`;
    notice.hidden = !isFrozen;
  };
  document.addEventListener('input', () => {
    const live = one('#live[data-live]');
    if (live) {
      showFrozen(isBusy(live));
    }
  });

  const REFRESH_SECONDS = 5;
  const TIMEOUT_MILLIS = 20000;

  // A page with fixed content only refreshes its banner.
  const refresh = () => {
    const url = one('#live')?.dataset.live ? location.href : one('#banner')?.dataset.url;
    if (url && !document.hidden) {
      htmx.ajax('GET', url, {target: '#live', select: '#live', swap: 'outerHTML'}).catch(() => {
        // The listeners below show the failure.
      });
    }
  };
  let waited = 0;
  setInterval(() => {
    waited += 1;
    if (waited >= Number(one('#live')?.dataset.live ?? REFRESH_SECONDS)) {
      waited = 0;
      refresh();
    }
  }, 1000);
  document.addEventListener('visibilitychange', refresh);

  const isRefresh = (event) => event.detail.target && event.detail.target.id === 'live';

  // An old headline must not look like the current state.
  const showFailure = (reason) => {
    const banner = one('#lost');
    if (banner) {
      banner.textContent = `${reason}. You see an old state.`;
      banner.hidden = false;
    }
    const headline = document.createElement('h1');
    headline.className = 'headline bad';
    headline.textContent = reason;
    one('#headline')?.replaceChildren(headline);
  };

  // The banner and the headline are also updated while the operator is busy with the content. The
  // clock is not, because it shows the content's age.
  const showState = (response, hasNewContent) => {
    one('#lost').hidden = true;
    const version = (part) => part.dataset.version ?? part.innerHTML;
    for (const selector of ['#banner', '#headline', ...(hasNewContent ? ['#clock'] : [])]) {
      const [old, fresh] = [one(selector), response.querySelector(selector)];
      if (old && fresh && version(old) !== version(fresh)) {
        old.replaceWith(fresh);
        htmx.process(fresh);
        if (selector === '#banner') {
          one('#confirmation')?.remove(); // It can contradict a pause that has begun or ended since.
        }
      }
    }
  };

  // An error page must not replace a form, whose input would be lost.
  const keepFailedForm = (event, response) => {
    const {xhr, requestConfig: {elt: form}} = event.detail;
    if (!form.matches('main form[method=post], #banner form')) {
      return;
    }
    const isConsolePage = response.querySelector('#content') !== null;
    if (isConsolePage && (xhr.status < 400 || xhr.responseURL !== form.action)) {
      return;
    }
    event.detail.shouldSwap = false;
    const problem = document.createElement('p');
    problem.className = 'problem';
    problem.setAttribute('role', 'alert');
    problem.textContent = isConsolePage
      ? `${response.querySelector('h1').textContent}. ${response.querySelector('main p').textContent}`
      : `A proxy has answered instead of the console, with status ${xhr.status}.`;
    const signIn = response.querySelector('a[href=sign-in]');
    if (signIn) {
      signIn.target = '_blank';
      problem.append(' ', signIn, ' in a new tab, and then send this form again.');
    }
    form.querySelector('.problem')?.remove();
    form.prepend(problem);
    problem.scrollIntoView({block: 'nearest'});
  };

  document.addEventListener('htmx:configRequest', (event) => {
    if (isRefresh(event)) {
      event.detail.timeout = TIMEOUT_MILLIS;
    }
  });
  document.addEventListener('htmx:timeout', () => showFailure('The state is unknown'));
  document.addEventListener('htmx:sendError', () => showFailure('The console does not answer'));
  document.addEventListener('htmx:beforeSwap', (event) => {
    const {xhr, target} = event.detail;
    const response = new DOMParser().parseFromString(xhr.responseText, 'text/html');
    if (!isRefresh(event)) {
      keepFailedForm(event, response);
      return;
    }
    const failed = xhr.status >= 400;
    // The operator may have opened a form, or another page, since the request.
    const isSamePage = document.contains(target);
    const isFresh = isSamePage && !failed && !document.hidden && Boolean(target.dataset.live)
      && response.querySelector('#live') !== null;
    const isFrozen = isFresh && isBusy(target);
    event.detail.shouldSwap = isFresh && !isFrozen;
    current = place();
    if (isSamePage && failed) {
      showFailure(response.querySelector('main.alone h1')?.textContent ?? 'The console does not answer');
    } else if (isSamePage) {
      showState(response, event.detail.shouldSwap);
      showFrozen(isFrozen);
    }
  });
  document.addEventListener('htmx:afterSwap', () => mark(current));

  // The link that the console prints has the token behind the #, where no server sees it.
  const takeToken = () => {
    const token = one('#token');
    if (token && location.hash.length > 1) {
      token.value = location.hash.slice(1);
      token.closest('label').hidden = true;
      one('#token-help').hidden = true;
      history.replaceState(null, '', location.pathname + location.search);
      // A console that allows changes also needs the operator's name.
      if (token.form.checkValidity()) {
        token.form.submit();
      }
    }
  };
  takeToken();
  addEventListener('hashchange', takeToken);

  const rows = () => [...document.querySelectorAll('.rows tbody tr')];
  const place = () => rows().findIndex((row) => row.classList.contains('current'));
  let current = -1;
  const mark = (index) => {
    rows().forEach((row, i) => row.classList.toggle('current', i === index));
  };
  const move = (step) => {
    const all = rows();
    if (all.length > 0) {
      current = Math.min(all.length - 1, Math.max(0, place() + step));
      mark(current);
      all[current].scrollIntoView({block: 'nearest'});
    }
  };

  const open = () => {
    const link = one('.rows tr.current a.open');
    if (link) {
      link.click();
    }
  };
  const select = () => one('.rows tr.current input[type=checkbox]')?.click();
  const redrive = () => {
    if (one('.rows tr.current') && !one('.rows input:checked')) {
      select();
    }
    (one('.rows tr.current [data-key=r]') ?? one('[data-key=r]'))?.click();
  };
  const help = () => one('#help')?.showModal();
  const keys = {
    '/': () => one('#find')?.focus(),
    j: () => move(1),
    k: () => move(-1),
    x: select,
    r: redrive,
    Enter: open,
    '?': help,
  };
  document.addEventListener('keydown', (event) => {
    const isTyping = event.target.matches('input, select, textarea, button, a');
    const isText = event.target.matches('input:not([type=checkbox]), select, textarea');
    if (event.ctrlKey || event.metaKey || event.altKey || one('dialog[open]') || isText) {
      return;
    }
    if (keys[event.key] && !(event.key === 'Enter' && isTyping)) {
      event.preventDefault();
      keys[event.key]();
    }
  });
  document.addEventListener('click', (event) => {
    if (event.target.closest('#keys')) {
      help();
    }
  });
})();
